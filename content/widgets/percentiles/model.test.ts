import { expect, test } from 'vitest';
import { seededRandom } from '../../../src/figures/parts/random.ts';
import { bins, mean, meetsSlow, pagesWithin, percentile, shown, type State } from './model.ts';

const start: State = { typicalMs: 80, slow: 1, slowMs: 10_000, fanOut: 1 };

test('99 % at 80 ms and 1 % at 10 s give a mean of 179 ms, which almost no request is close to', () => {
  expect(mean(start)).toBeCloseTo(0.99 * 80 + 0.01 * 10_000, 0);
  expect(pagesWithin(200, start) - pagesWithin(160, start)).toBeLessThan(0.03);
  expect(percentile(0.5, start)).toBeGreaterThan(70);
  expect(percentile(0.5, start)).toBeLessThan(80);
  expect(percentile(0.999, start)).toBeGreaterThan(10_000);
});

test('33 % of pages with 40 requests, and 63 % of pages with 100, include one of the slowest 1 %', () => {
  expect(meetsSlow({ ...start, fanOut: 40 })).toBeCloseTo(0.331, 3);
  expect(meetsSlow({ ...start, fanOut: 100 })).toBeCloseTo(0.634, 3);
  expect(1 - pagesWithin(1000, { ...start, fanOut: 40 })).toBeCloseTo(0.331, 2);
});

test('a ten times slower tail changes the mean and p99.9, but not the median', () => {
  const [calm, wild] = [{ ...start, slowMs: 1000 }, start];
  expect(percentile(0.5, wild) / percentile(0.5, calm)).toBeCloseTo(1, 2);
  expect(percentile(0.999, wild) / percentile(0.999, calm)).toBeCloseTo(10, 1);
  expect(mean(wild) / mean(calm)).toBeGreaterThan(1.9);
});

test('the axis covers nearly all requests at both ends of every slider', () => {
  for (const typicalMs of [5, 500])
    for (const slow of [0, 20])
      for (const slowMs of [100, 20_000])
        for (const fanOut of [1, 200]) {
          const state = { typicalMs, slow, slowMs, fanOut };
          const all = bins(...shown, 90, state).reduce((sum, [, , share]) => sum + share, 0);
          expect(all, JSON.stringify(state)).toBeGreaterThan(0.999);
          expect(percentile(0.999, state), JSON.stringify(state)).toBeLessThan(shown[1]);
        }
});

test('the bins sum to 1', () => {
  const all = bins(0.1, 1e6, 60, start).reduce((sum, [, , share]) => sum + share, 0);
  expect(all).toBeCloseTo(1, 4);
});

test('with 1 % slow requests, the percentiles match 100,000 simulated requests', () => {
  const random = seededRandom(2);
  const bell = () => Math.sqrt(-2 * Math.log(1 - random())) * Math.cos(2 * Math.PI * random());
  const center = Math.log(start.typicalMs) - 0.35 ** 2 / 2;
  const times = Array.from({ length: 100_000 }, (_, index) =>
    index < 99_000 ? Math.exp(center + 0.35 * bell()) : start.slowMs * (0.3 - 0.7 * Math.log(1 - random())),
  ).sort((a, b) => a - b);
  const ranked = (share: number) => times[Math.round(share * times.length) - 1] ?? 0;
  expect(Math.abs(Math.log(percentile(0.99, start) / ranked(0.99)))).toBeLessThan(0.25);
  for (const share of [0.5, 0.95]) expect(percentile(share, start) / ranked(share)).toBeCloseTo(1, 1);
  const slowestTenth = start.slowMs * (0.3 + 0.7 * Math.log(10));
  expect(percentile(0.999, start) / slowestTenth).toBeCloseTo(1, 2);
});
