import { expect, test } from 'vitest';
import { random } from '../../../src/kit/random.ts';
import { msUntil, replicas, staleShare, type State } from './model.ts';

const start: State = { w: 1, r: 1, delayMs: 10 };

function simulated({ w, r, delayMs }: State, afterMs: number): number {
  const luck = random(1);
  const writes = 10_000;
  let stale = 0;
  for (let write = 0; write < writes; write += 1) {
    const arrivals = Array.from({ length: replicas }, () => -delayMs * Math.log(luck.float()));
    const confirmed = arrivals.toSorted((a, b) => a - b)[w - 1] ?? 0;
    if (arrivals.slice(0, r).every((at) => at > confirmed + afterMs)) stale += 1;
  }
  return stale / writes;
}

test.each([1, 2, 3].flatMap((w) => [1, 2, 3].map((r) => ({ ...start, w, r }))))(
  'the formula agrees with simulated writes for W = $w and R = $r',
  (state) => {
    for (const afterMs of [0, 10])
      expect(Math.abs(staleShare(state, afterMs) - simulated(state, afterMs))).toBeLessThan(0.015);
  },
);

test('the results match the numbers in the lesson', () => {
  expect(staleShare(start, 10)).toBeCloseTo(0.25, 2);
  expect(staleShare(start, 30)).toBeCloseTo(0.03, 2);
  const changes = [{}, { w: 2 }, { r: 2 }, { w: 2, r: 2 }];
  expect(changes.map((change) => Math.round(msUntil({ ...start, ...change }, 0.001)))).toEqual([
    65, 58, 29, 0,
  ]);
});
