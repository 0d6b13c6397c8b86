import { expect, it } from 'vitest';
import { fc, property, story } from 'lockstep/kit';
import { latency, modelPercentile, percent } from './model';
import * as code from './percentiles';

it(
  'returns the latency at the rank',
  story(
    'The p50 of five requests has rank 3, and the p99 has rank 5: the request that users remember.',
    (s) => {
      const [percentile] = s.spy('percentile', code.percentile);
      expect(percentile([30, 900, 10, 40, 20], 50)).toBe(30);
      expect(percentile([30, 900, 10, 40, 20], 99)).toBe(900);
    },
  ),
);

it(
  'rounds the rank up',
  story(
    'Only 80 % of these requests stay within 40 ms, so reporting 40 as the p85 hides a missed target.',
    (s) => {
      const [percentile] = s.spy('percentile', code.percentile);
      expect(percentile([10, 20, 30, 40, 50], 85)).toBe(50);
    },
  ),
);

it(
  'keeps a rank that is already a whole number',
  story(
    'Three of these four requests stay within 30 ms. That is exactly 75 %, so the target is met.',
    (s) => {
      const [percentile] = s.spy('percentile', code.percentile);
      expect(percentile([10, 20, 30, 40], 75)).toBe(30);
      expect(percentile([10, 20, 30, 40], 100)).toBe(40);
    },
  ),
);

it(
  'sorts the latencies as numbers',
  story('As text, 1200 comes before 90, and the slowest request disappears from the p99.', (s) => {
    const [percentile] = s.spy('percentile', code.percentile);
    expect(percentile([90, 1200, 100], 99)).toBe(1200);
  }),
);

it(
  'leaves the list unchanged',
  story('The caller also plots these latencies over time, so it needs them in their original order.', (s) => {
    const [percentile] = s.spy('percentile', code.percentile);
    const latencies = [30, 10, 20];
    percentile(latencies, 99);
    expect(latencies, 'the list after the call').toEqual([30, 10, 20]);
  }),
);

it(
  'tells the p99.9 from the p99 and the maximum',
  story(
    'Services deep inside a system set their targets on the p99.9, because one page calls them often.',
    (s) => {
      const [percentile] = s.spy('percentile', code.percentile);
      s.say('1,500 requests took 1, 2, 3, … 1,500 ms');
      const latencies = Array.from({ length: 1_500 }, (_, index) => index + 1);
      expect(percentile(latencies, 99.9)).toBe(1_499);
      expect(percentile(latencies, 99)).toBe(1_485);
    },
  ),
);

it(
  'adds no rounding error to the rank',
  { tags: ['edge'] },
  story(
    'In floating point, 7 / 100 * 100 is slightly more than 7, and rounds up to the next rank. Multiply first.',
    (s) => {
      const [percentile] = s.spy('percentile', code.percentile);
      s.say('100 requests took 1, 2, 3, … 100 ms');
      const latencies = Array.from({ length: 100 }, (_, index) => index + 1);
      for (const p of [7, 28, 55]) expect(percentile(latencies, p)).toBe(p);
    },
  ),
);

it(
  'finds any percentile of random lists',
  property(
    {
      why: 'A percentile is the lowest latency that at least p % of the requests stay within.',
      seed: 2,
      runs: 150,
      of: fc.tuple(fc.array(latency, { minLength: 1, maxLength: 40, size: 'max' }), percent),
    },
    ([latencies, p], s) => {
      const [percentile] = s.spy('percentile', code.percentile);
      expect(percentile([...latencies], p)).toBe(modelPercentile(latencies, p));
    },
  ),
);
