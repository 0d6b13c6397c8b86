import { expect, test } from 'vitest';
import { seededRandom } from 'lockstep/figures/parts/random.ts';
import { bins, mean, slowPageShare, pageCdf, percentile, axisRange, type State } from './model.ts';

const initial: State = { typicalMs: 80, slow: 1, slowMs: 10_000, fanOut: 1 };

test('99 % at 80 ms and 1 % at 10 s give a mean of 179 ms, which almost no request is close to', () => {
  expect(mean(initial)).toBeCloseTo(0.99 * 80 + 0.01 * 10_000, 0);
  expect(pageCdf(200, initial) - pageCdf(160, initial)).toBeLessThan(0.03);
  expect(percentile(0.5, initial)).toBeGreaterThan(70);
  expect(percentile(0.5, initial)).toBeLessThan(80);
  expect(percentile(0.999, initial)).toBeGreaterThan(10_000);
});

test('33 % of pages with 40 requests, and 63 % of pages with 100, include one of the slowest 1 %', () => {
  expect(slowPageShare({ ...initial, fanOut: 40 })).toBeCloseTo(0.331, 3);
  expect(slowPageShare({ ...initial, fanOut: 100 })).toBeCloseTo(0.634, 3);
  expect(1 - pageCdf(1000, { ...initial, fanOut: 40 })).toBeCloseTo(0.331, 2);
});

test('a ten times slower tail changes the mean and p99.9, but not the median', () => {
  const shortTail = { ...initial, slowMs: 1000 };
  const longTail = initial;
  expect(percentile(0.5, longTail) / percentile(0.5, shortTail)).toBeCloseTo(1, 2);
  expect(percentile(0.999, longTail) / percentile(0.999, shortTail)).toBeCloseTo(10, 1);
  expect(mean(longTail) / mean(shortTail)).toBeGreaterThan(1.9);
});

test('the axis covers nearly all requests at both ends of every slider', () => {
  for (const typicalMs of [5, 500])
    for (const slow of [0, 20])
      for (const slowMs of [100, 20_000])
        for (const fanOut of [1, 200]) {
          const state = { typicalMs, slow, slowMs, fanOut };
          const all = bins(...axisRange, 90, state).reduce((sum, [, , share]) => sum + share, 0);
          expect(all, JSON.stringify(state)).toBeGreaterThan(0.999);
          expect(percentile(0.999, state), JSON.stringify(state)).toBeLessThan(axisRange[1]);
        }
});

test('the bins sum to 1', () => {
  const all = bins(0.1, 1e6, 60, initial).reduce((sum, [, , share]) => sum + share, 0);
  expect(all).toBeCloseTo(1, 4);
});

test('with 1 % slow requests, the percentiles match 100,000 simulated requests', () => {
  const random = seededRandom(2);
  const gaussian = () => Math.sqrt(-2 * Math.log(1 - random())) * Math.cos(2 * Math.PI * random());
  const center = Math.log(initial.typicalMs) - 0.35 ** 2 / 2;
  const times = Array.from({ length: 100_000 }, (_, index) =>
    index < 99_000
      ? Math.exp(center + 0.35 * gaussian())
      : initial.slowMs * (0.3 - 0.7 * Math.log(1 - random())),
  ).sort((a, b) => a - b);
  const ranked = (share: number) => times[Math.round(share * times.length) - 1] ?? 0;
  expect(Math.abs(Math.log(percentile(0.99, initial) / ranked(0.99)))).toBeLessThan(0.25);
  for (const share of [0.5, 0.95]) expect(percentile(share, initial) / ranked(share)).toBeCloseTo(1, 1);
  const slowestTenth = initial.slowMs * (0.3 + 0.7 * Math.log(10));
  expect(percentile(0.999, initial) / slowestTenth).toBeCloseTo(1, 2);
});
