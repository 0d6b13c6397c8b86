import { expect, test } from 'vitest';
import { localMean, meanLatency, sharedMean, worthTheHop, type State } from './model.ts';
import { sentence } from './say.ts';

const start: State = { local: 45, shared: 70, localMs: 0, hopMs: 0.5, missMs: 20 };

test('with 20 ms misses, 45 % local hits give 11 ms, and 70 % shared hits with a 0.5 ms hop give 6.5 ms', () => {
  expect(localMean(start)).toBeCloseTo(11);
  expect(sharedMean(start)).toBeCloseTo(6.5);
});

test('the shared cache breaks even with 2.5 points more hits, and never if misses are fast', () => {
  expect(worthTheHop(start)).toBeCloseTo(0.475);
  expect(sharedMean({ ...start, shared: 47.5 })).toBeCloseTo(localMean(start));
  expect(worthTheHop({ ...start, missMs: 0.5 })).toBeGreaterThan(1);
});

test('raising the hit ratio from 90 to 95 % halves the mean latency', () => {
  expect(meanLatency(0.95, 0, 20) / meanLatency(0.9, 0, 20)).toBeCloseTo(0.5);
});

test('a local cache that always hits has no latency, and equal means are a tie', () => {
  expect(localMean({ ...start, local: 100 })).toBe(0);
  expect(sentence({ ...start, local: 100 })).toContain('is faster: no time on average, against 6.5\u00a0ms.');
  expect(sentence({ ...start, shared: 50, hopMs: 1 })).toContain('Both caches take 11\u00a0ms on average.');
});
