import { format } from 'node:util';
import { expect, it } from 'vitest';
import { compileModule } from '../compile/compile.ts';
import { truncationNotice } from '../core/events.ts';
import { createConsole } from './console.ts';
import { environmentOf } from './modules-fixture.ts';
import { evaluateModule } from './modules.ts';

it.each<unknown[]>([
  [10n],
  ['id', 10n, -0, null, undefined, Symbol('s')],
  [1, 'a', [10n]],
  ['%s of %d%%', 'a', 2n, 3n, 'b'],
  ['%s and %s', 1],
  [],
])('prints as Node does, case %#', (...args) => {
  const lines: string[] = [];
  createConsole(({ text }) => lines.push(text)).log(...args);
  expect(lines).toEqual([format(...args)]);
});

it('tells each test whose output it drops, once', () => {
  const lines: string[] = [];
  let test = 'first';
  const console = createConsole(
    ({ text }) => lines.push(`${test}: ${text}`),
    () => test,
  );
  for (test of ['first', 'second']) for (let line = 1; line <= 3_000; line += 1) console.log(line);
  expect(lines.slice(1_999)).toEqual([
    'first: 2000',
    `first: ${truncationNotice}`,
    `second: ${truncationNotice}`,
  ]);
});

function outputOf(use: (console: Console) => void): string[] {
  const lines: string[] = [];
  use(createConsole(({ text }) => lines.push(text)));
  return lines;
}

it('prints only the assertions that fail', () => {
  const lines = outputOf((console) => {
    console.assert(true, 'holds');
    console.assert(false);
    console.assert(false, '%d left', 2);
  });
  expect(lines).toEqual(['Assertion failed', 'Assertion failed: 2 left']);
});

it('indents groups, and counts by label', () => {
  const lines = outputOf((console) => {
    console.group('outer');
    console.group();
    console.count('a');
    console.groupEnd();
    console.count('a');
    console.count();
  });
  expect(lines).toEqual(['outer', '    a: 1', '  a: 2', '  default: 1']);
});

it('shortens a long line, and says how long it was', () => {
  expect(outputOf((console) => console.log('x'.repeat(9_000)))).toEqual([
    `${'x'.repeat(8_000)}… (9000 characters)`,
  ]);
});

it.each([
  ['new (class A { a = 1; #b = new Map([[1, 2]]); })()', 'A { a: 1, #b: Map { 1 => 2 } }'],
  ['[new (class B extends (class A { #a = 1; }) { #b = this; })()]', '[ B { #b: [Circular], #a: 1 } ]'],
  ['new (class A { #a = [[[[1]]]]; })()', 'A { #a: [ [ [Array] ] ] }'],
  ['Object.create((class A { #a = 1; }).prototype)', 'A {}'],
])('prints the private fields of %s', (expression, printed) => {
  const code = compileModule(`export const value = ${expression};`, 'a.ts');
  const { value } = evaluateModule(environmentOf({}), 'a.ts', code) as { value: unknown };
  expect(outputOf((console) => console.log('%o', value, value))).toEqual([`${printed} ${printed}`]);
});
