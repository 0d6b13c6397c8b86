import { expect, test } from 'vitest';
import { compareRows, type ResultTable } from './compare-rows.ts';

/** Reads `a b / 1 2 / 3 -`, where a dash is NULL. Only a column named `text` is not numeric. */
function table(text: string): ResultTable {
  const [names = [], ...lines] = text.split(' / ').map((line) => line.split(' '));
  const rows = lines.map((line) => line.map((value) => (value === '-' ? null : value)));
  return {
    columns: names.map((name) => ({ name, isNumeric: name !== 'text' })),
    rows,
    rowCount: rows.length,
  };
}

const compare = (expected: string, actual: string, isOrdered = true): string | undefined =>
  compareRows(table(expected), table(actual), { isOrdered, isExact: false });

const wanted = 'a b / 1 10 / 2 20';

test.for([
  'b a / 10 1 / 20 2',
  'x y z / 10 0 1 / 20 0 2',
  'a b / 1.00 10.0 / 2.00 20.0',
  'a b rounded / 1 10.2 10 / 2 19.9 20',
])('%s has the wanted rows', (actual) => expect(compare(wanted, actual)).toBeUndefined());

test.for([
  ['a b / 2 20 / 1 10', 'wrong order. Row 1 is (a = 2, b = 20), but should be (a = 1, b = 10).'],
  ['a / 1 / 2', 'no column with the expected values of “b”, such as 10.'],
  ['y x / 10 1', 'returns 1 row, but should return 2 rows. Missing: (a = 2, b = 20).'],
  ['a b / 1 10 / 2 20 / 2 20', 'Not expected: (a = 2, b = 20).'],
  ['a b / 1 10 / 2 -', 'returns (a = 2, b = NULL) instead of (a = 2, b = 20).'],
  ['a b / 2 21 / 1 11', 'returns (a = 1, b = 11) instead of (a = 1, b = 10).'],
  ['a b / 2 10 / 1 20', 'returns (a = 1, b = 20) instead of (a = 1, b = 10).'],
  ['a b / 1 20 / 2 10', 'instead of (a = 1, b = 10). 1 more row differs.'],
  ['b a / 1 10 / 2 20', 'returns (a = 10, b = 1)'],
])('%s differs: %s', ([actual = '', message = '']) => expect(compare(wanted, actual)).toContain(message));

test('without an order, a column with the right values in the wrong rows is passed over', () => {
  expect(compare(wanted, 'x y z / 1 2 20 / 2 1 10', false)).toBeUndefined();
  expect(compare(wanted, 'x z / 1 20 / 2 10', false)).toBeDefined();
});

test('text is compared as it is, and one column cannot stand for two', () => {
  expect(compare('text / 1.10', 'text / 1.1')).toBeDefined();
  expect(compare('text / null', 'text / -')).toBeDefined();
  expect(compare('a b / 1 1', 'a / 1')).toBeDefined();
});
