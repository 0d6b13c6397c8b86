import { expect, test } from 'vitest';
import { checkDesign, findLimit, type Design } from '../index.ts';

/** An M/M/1 queue with a capacity of 100 requests per second, behind a service that only waits for it. */
const queueWithin = (p99Ms: number): Design => {
  const parts = {
    people: { kind: 'clients', perSecond: 10, keys: 1, calls: [{ to: 'front', tries: 1 }] },
    front: { kind: 'service', ms: 0.01, calls: [{ to: 'work' }] },
    work: { kind: 'service', ms: 10, cores: 1 },
  };
  return checkDesign({ parts, objective: { p99Ms } }, 'a queue');
};

test('the limit of M/M/1 is where ln 100 / (μ − λ) equals the objective, and the saturated component is blamed', () => {
  const { perSecond, gives } = findLimit(queueWithin(230));
  expect(perSecond / 80).toBeCloseTo(1, 1);
  expect(gives?.part).toBe('work');
});

test('handles an objective that is missed at every load, or at none up to the maximum', () => {
  expect(findLimit(queueWithin(1), { requests: 2_000 }).load).toBe(0);
  const { load, gives } = findLimit(queueWithin(230), { requests: 2_000, highest: 2 });
  expect([load, gives]).toEqual([2, undefined]);
});
