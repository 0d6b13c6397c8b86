import { expect, test } from 'vitest';
import { createConsole } from './console.ts';

function printed(data: unknown, columns?: string[]): string[] {
  const texts: string[] = [];
  createConsole(({ text }) => texts.push(text)).table(data, columns);
  return texts.flatMap((text) => text.split('\n'));
}

test.each<[string, unknown, string[]]>([
  [
    'records, without an index',
    [
      { name: 'a', ms: 1200, hits: '48 %' },
      { name: 'bcdef', ms: 0.5, extra: null },
    ],
    ['name        ms  hits  extra', 'a      1,200.0  48 %', 'bcdef      0.5        null'],
  ],
  ['an object of records', { a: { n: 1 }, b: { n: 22 } }, ['    n', 'a   1', 'b  22']],
  ['an object of values', { lost: 7, twice: 120 }, ['lost     7', 'twice  120']],
  ['a map', new Map([['k', { n: [1, 2] }]]), ['   n', 'k  [ 1, 2 ]']],
  ['an array of values', ['x', 'y\nz'], ['0  x', '1  y z']],
  [
    'numbers as they are',
    [{ n: 0.1 + 0.2 }, { n: NaN }],
    [`${' '.repeat(18)}n`, '0.30000000000000004', `${' '.repeat(16)}NaN`],
  ],
  ['an empty array', [], ['[]']],
  ['a string', 'text', ['text']],
])('console.table prints %s', (_, data, lines) => {
  expect(printed(data)).toEqual(lines);
});

test('console.table prints only the columns that it is given', () => {
  expect(printed([{ a: 1, b: 2 }], ['b'])).toEqual(['b', '2']);
});

test('a long table says how many rows it has', () => {
  const lines = printed(Array.from({ length: 5_000 }, (_, n) => ({ n })));
  expect([lines.length, lines.at(-1)]).toEqual([102, '(100 of 5000 rows)']);
});

test('the further arguments of forEach are not taken for a chart', () => {
  const tables: unknown[] = [];
  const { table } = createConsole((line) => tables.push(line.table));
  Reflect.apply(table, undefined, [[{ a: 1 }], 0, [() => 1]]);
  expect(tables).toEqual([{ heads: ['a'], rows: [[1]], rowCount: 1 }]);
});
