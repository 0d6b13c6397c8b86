import { expect, it } from 'vitest';
import { LongCalls } from './long-calls.ts';

/** Returns a function that plays one call, and returns when it was stopped, in ms, if it was. */
function onMachine(slowdown: number) {
  let time = 1_000;
  const listener = { onBusy: () => undefined, onStopped: () => undefined };
  const calls = new LongCalls(
    10_000,
    listener,
    () => time,
    () => slowdown,
  );
  return (
    line: string,
    durationMs: number,
    { gapMs = 2, name = 'get', isEdge = false } = {},
  ): number | undefined => {
    calls.reset();
    calls.startTest(isEdge);
    for (let elapsedMs = 0; elapsedMs <= durationMs; elapsedMs += gapMs) {
      time += gapMs;
      if (!calls.poll()) continue;
      calls.sampled(name, line);
      if (!calls.isOverdue()) continue;
      calls.stopped(name, []);
      return elapsedMs;
    }
    return undefined;
  };
}

it('stops a call at the limit, which is longer on a very slow machine', () => {
  expect(onMachine(1)('a', 60_000)).toBe(10_000);
  expect(onMachine(6)('a', 60_000)).toBe(15_000);
});

it('allows any number of slow calls, and a suspension', () => {
  const call = onMachine(1);
  for (let count = 0; count < 5; count += 1) expect(call('a', 9_000)).toBeUndefined();
  expect(call('a', 240_000, { gapMs: 60_000 })).toBeUndefined();
});

it('stops the same loop in 200 tests within 15 s, and still gives other code time', () => {
  const call = onMachine(1);
  const times = Array.from({ length: 200 }, () => call('a', 60_000) ?? Infinity);
  expect(times.reduce((sum, ms) => sum + ms)).toBeLessThan(15_000);
  expect(call('b', 1_900)).toBeUndefined();
  expect(call('a', 100), 'after a test that was not stuck').toBeUndefined();
  expect(call('a', 1_000, { gapMs: 500 }), 'a short call that lost the CPU').toBeUndefined();
});

it('gives a core test the whole limit after loops in edge tests', () => {
  const call = onMachine(1);
  expect(call('a', 60_000, { isEdge: true })).toBe(10_000);
  expect(call('a', 60_000, { isEdge: true })).toBeLessThan(1_000);
  expect(call('a', 9_000)).toBeUndefined();
});

it('gives time to another function that shares lines with a loop', () => {
  const call = onMachine(1);
  for (let count = 0; count < 20; count += 1) call('a', 60_000);
  expect(call('a', 400, { name: 'peek' })).toBeUndefined();
});
