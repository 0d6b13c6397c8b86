import { expect, it } from 'vitest';
import { random } from '../../random.ts';
import { drawLatency } from './network.ts';

it('draws latencies within bounds, and mostly near the minimum for a long tail', () => {
  const rng = random(1);
  const draw = (shape: 'uniform' | 'long-tail') =>
    Array.from({ length: 10_000 }, () => drawLatency({ low: 10, high: 1_000, shape }, rng.float())).sort(
      (a, b) => a - b,
    );
  const even = draw('uniform');
  const tailed = draw('long-tail');
  expect([even[0], even.at(-1)]).toEqual([10, 1_000]);
  expect(even[5_000]).toBeGreaterThan(450);
  expect(tailed[0]).toBe(10);
  expect(tailed[5_000]).toBeLessThan(25);
  expect(tailed[9_900]).toBeGreaterThan(400);
  expect(tailed.at(-1)).toBeLessThanOrEqual(1_000);
});
