import { expect, test } from 'vitest';
import { sum } from 'lockstep/figures/parts/sum.ts';
import { hash, partition, splitBoundaries, type State } from './model.ts';
import { partitionLabel } from './summary.ts';

const initial: State = { keys: 'uniform', scheme: 'range', n: 8, hot: 20, salt: 1 };
const partitionWith = (overrides: Partial<State>) => partition({ ...initial, ...overrides });

test('new timestamps all go to the last range under both range schemes, and hashing spreads them', () => {
  for (const scheme of ['range', 'split'] as const) {
    const { writes, stored, skew } = partitionWith({ keys: 'time', scheme });
    expect(writes, scheme).toEqual([0, 0, 0, 0, 0, 0, 0, 1]);
    expect(stored, scheme).toEqual(Array(8).fill(1 / 8));
    expect(skew, scheme).toBe(8);
  }
  expect(partitionWith({ keys: 'time', scheme: 'hash' }).skew).toBeCloseTo(1.06, 2);
});

test('equal alphabet ranges are skewed, and dynamic splitting balances them', () => {
  expect(partitionWith({ keys: 'names' }).skew).toBeCloseTo(1.62, 2);
  expect(partitionWith({ keys: 'names', scheme: 'split' }).skew).toBeLessThan(1.06);
  expect(partitionWith({ keys: 'names', scheme: 'hash' }).skew).toBeLessThan(1.06);
});

test('adjacent keys span one or two range partitions, but all eight hash partitions', () => {
  for (const keys of ['uniform', 'time', 'names', 'star'] as const) {
    expect(partitionWith({ keys }).queryFanOut, keys).toBe(1);
    expect(partitionWith({ keys, scheme: 'split' }).queryFanOut, keys).toBeLessThanOrEqual(2);
    expect(partitionWith({ keys, scheme: 'hash' }).queryFanOut, keys).toBe(8);
  }
});

test('a hot key’s partition also gets its share of other keys, and more partitions barely help', () => {
  const busiest = (n: number) => partitionWith({ keys: 'star', scheme: 'hash', hot: 30, n }).skew / n;
  expect(busiest(10)).toBeCloseTo(0.37, 1);
  expect(busiest(20)).toBeCloseTo(0.335, 1);
  for (const scheme of ['range', 'split', 'hash'] as const)
    expect(partitionWith({ keys: 'star', scheme, n: 20 }).skew, scheme).toBeGreaterThan(4);
});

test('salting helps with hashing and dynamic splitting, but not with equal ranges, as salted keys are adjacent', () => {
  const split = (scheme: State['scheme']) => partitionWith({ keys: 'star', scheme, salt: 10 });
  expect(split('range')).toMatchObject({ hotKeyFanOut: 1, skew: partitionWith({ keys: 'star' }).skew });
  expect(split('split').skew).toBeCloseTo(1.06, 2);
  expect(split('hash')).toMatchObject({ hotKeyFanOut: 6 });
  expect(split('hash').skew).toBeCloseTo(1.44, 2);
  expect(partitionWith({ keys: 'star', scheme: 'hash' }).skew).toBeCloseTo(2.45, 2);
});

test('every record is assigned to a partition under every scheme', () => {
  for (const scheme of ['range', 'split', 'hash'] as const) {
    const { stored, writes, rangeStarts } = partitionWith({ keys: 'star', scheme, n: 13, salt: 7 });
    expect(
      [sum(stored), sum(writes)].map((all) => Number(all.toFixed(9))),
      scheme,
    ).toEqual([1, 1]);
    expect(rangeStarts, scheme).toEqual([...rangeStarts].sort((a, b) => a - b));
  }
});

test('a split never separates records with the same key', () => {
  expect(splitBoundaries([5, 5, 5, 5], 4)).toEqual([]);
  expect(splitBoundaries([1, 5, 5, 5, 9], 4)).toEqual([5, 9]);
  expect(splitBoundaries([1, 1, 1, 2], 2)).toEqual([2]);
});

test('a range is labelled with its first key', () => {
  const names = partitionWith({ keys: 'names' });
  expect([0, 1, 4].map((index) => partitionLabel(index, names, { keys: 'names' }))).toEqual(['A', 'Dg', 'N']);
  expect(partitionLabel(1, partitionWith({}), initial)).toBe('1250');
  expect(partitionLabel(3, partitionWith({ scheme: 'hash' }), initial)).toBe('3');
});

test('the hash is MurmurHash3’s finalizer', () => {
  expect([0, 1].map(hash)).toEqual([0, 0x514e28b7]);
});
