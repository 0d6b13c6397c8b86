import { expect, test } from 'vitest';
import { random } from '../../../kit/random.ts';
import { compareValues, SortedRows } from './sorted-rows.ts';

const range = (from: number, to: number): number[] =>
  Array.from({ length: to - from }, (_, index) => from + index);

test('null comes before every value', () => {
  expect([1, null, -1, null, 0].sort(compareValues)).toEqual([null, null, -1, 0, 1]);
});

test.each([false, true])(
  'a large index stays in order after a long run of deletions, descending: %s',
  (descending) => {
    const index = new SortedRows(['id']);
    for (const id of random(1).shuffle(range(0, 1_000))) index.replace(undefined, { id });
    for (const id of range(300, 700)) index.replace({ id }, undefined);
    const found: unknown[] = [];
    index.scan(
      () => 0,
      descending,
      ({ id }) => {
        found.push(id);
        return true;
      },
    );
    const left = [...range(0, 300), ...range(700, 1_000)];
    expect(found).toEqual(descending ? left.toReversed() : left);
  },
);
