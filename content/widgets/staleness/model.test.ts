import { expect, test } from 'vitest';
import { random } from 'lockstep/kit';
import { timeToConsistency, replicas, staleShare, type State } from './model.ts';

const initial: State = { w: 1, r: 1, delayMs: 10 };

function simulated({ w, r, delayMs }: State, afterMs: number): number {
  const rng = random(1);
  const writes = 10_000;
  let stale = 0;
  for (let write = 0; write < writes; write += 1) {
    const arrivals = Array.from({ length: replicas }, () => -delayMs * Math.log(rng.float()));
    const ackedAt = arrivals.toSorted((a, b) => a - b)[w - 1] ?? 0;
    if (arrivals.slice(0, r).every((at) => at > ackedAt + afterMs)) stale += 1;
  }
  return stale / writes;
}

test.each([1, 2, 3].flatMap((w) => [1, 2, 3].map((r) => ({ ...initial, w, r }))))(
  'the formula agrees with simulated writes for W = $w and R = $r',
  (state) => {
    for (const afterMs of [0, 10])
      expect(Math.abs(staleShare(state, afterMs) - simulated(state, afterMs))).toBeLessThan(0.015);
  },
);

test('the results match the numbers in the lesson', () => {
  expect(staleShare(initial, 10)).toBeCloseTo(0.25, 2);
  expect(staleShare(initial, 30)).toBeCloseTo(0.03, 2);
  const changes = [{}, { w: 2 }, { r: 2 }, { w: 2, r: 2 }];
  expect(
    changes.map((overrides) => Math.round(timeToConsistency({ ...initial, ...overrides }, 0.001))),
  ).toEqual([65, 58, 29, 0]);
});
