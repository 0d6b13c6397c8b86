import { expect, test } from 'vitest';
import { quorumAvailability, readQuorums, subsets, clampQuorums } from './model.ts';

test('a read can miss the write if and only if R + W ≤ N', () => {
  for (let n = 1; n <= 7; n += 1)
    for (let w = 1; w <= n; w += 1)
      for (let r = 1; r <= n; r += 1)
        expect(
          readQuorums({ n, w, r }).some(({ overlap }) => overlap === 0),
          `${n} ${w} ${r}`,
        ).toBe(r + w <= n);
});

test('with N = 3, W = 2 and R = 1, one read in three is stale', () => {
  const all = readQuorums({ n: 3, w: 2, r: 1 });
  expect(all.map(({ overlap }) => overlap)).toEqual([0, 1, 1]);
  expect(all[0]?.responders).toEqual([2]);
});

test('the overlap is at least R + W − N', () => {
  const [worst] = readQuorums({ n: 7, w: 5, r: 4 });
  expect(worst?.overlap).toBe(2);
  expect(subsets(7, 4)).toHaveLength(35);
});

test('with 1 % downtime per replica, two of three are available 99.97 % of the time, and all three 97 %', () => {
  expect(quorumAvailability(3, 2, 0.01) * 100).toBeCloseTo(99.97, 2);
  expect(quorumAvailability(3, 3, 0.01) * 100).toBeCloseTo(97.03, 2);
  expect(quorumAvailability(3, 1, 0)).toBe(1);
});

test('W and R are capped at N', () => {
  expect(clampQuorums({ n: 2, w: 5, r: 3, down: 1 })).toMatchObject({ w: 2, r: 2 });
});
