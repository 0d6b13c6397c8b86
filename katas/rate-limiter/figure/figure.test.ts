import { expect, test } from 'vitest';
import { limiter } from '../lab.ts';
import { play } from '../scene.ts';
import { counterOf, firstWrong, fullest, mostIn } from './rule.ts';
import { sentenceOf } from './say.ts';
import { streams } from './streams.ts';
import { traceOf, type Input } from './trace.ts';

const inputs: Input[] = streams.flatMap(({ times }) =>
  [1, 3, 5, 10].flatMap((limit) => [
    { kind: 'bucket' as const, limit, burst: 2, times },
    { kind: 'window' as const, limit, burst: 2, times },
  ]),
);

test('the solution decides every preset correctly and never exceeds the limit in any second', () => {
  for (const input of inputs) {
    const { allowed } = play(input);
    expect(firstWrong(input, allowed)).toBe(undefined);
    expect(fullest(input.times, allowed)).toBeLessThanOrEqual(mostIn(input));
  }
});

const turn: Input = { kind: 'window', limit: 5, burst: 2, times: streams[0]?.times ?? [] };

test('a fixed-window counter allows twice the limit at a window boundary, so it fails as a sliding window', () => {
  const counter = counterOf(turn);
  expect(fullest(turn.times, counter)).toBe(10);
  expect(firstWrong(turn, counter)).toBe(5);
  expect(sentenceOf(turn, 500, counter, play(turn).allowed)).toBe(
    'From 0.50 s to 1.50 s the counter lets 10 through, and the sliding window 5. No second may have more than 5.',
  );
});

test('rejecting a request that is within the limit is a wrong decision', () => {
  const nobody = traceOf(() => ({ take: () => ({ allowed: false }) }), turn.times);
  expect(firstWrong(turn, nobody.allowed)).toBe(0);
});

test('a limiter that throws yields its earlier decisions and the error message', () => {
  let calls = 0;
  const take = () => {
    if (++calls > 2) throw new Error('no tokens');
    return { allowed: true };
  };
  expect(traceOf(() => ({ take }), turn.times)).toEqual({ allowed: [true, true], broken: 'no tokens' });
});

test.each([
  [0.05, 200_000, 100],
  [50, 2_000, 1],
  [20_000, 200, 0.01],
])('in the lab it allows %d requests per second plus a burst', (perSecond, ms, pace) => {
  const { allow } = limiter({ perSecond, burst: 10 });
  let passed = 0;
  for (let now = 0; now <= ms; now += pace) passed += Number(allow(now));
  expect(Math.abs(passed - 10 - (perSecond * ms) / 1_000)).toBeLessThanOrEqual(1);
});
