import { expect, it, vi } from 'vitest';
import { passRealTime, virtualClock } from './clock.ts';

it('moves only when advanced, and never backwards', () => {
  const { now, advance } = virtualClock(100);
  expect(now()).toBe(100);
  advance(50);
  advance(0);
  expect(now()).toBe(150);
  expect(() => advance(-1)).toThrow(RangeError);
  expect(() => advance(NaN)).toThrow(RangeError);
});

it('advances both system clocks, even under fake timers', () => {
  const date = Date.now();
  const running = performance.now();
  vi.useFakeTimers();
  passRealTime(3);
  vi.useRealTimers();
  expect(Date.now()).toBeGreaterThanOrEqual(date + 3);
  expect(performance.now()).toBeGreaterThanOrEqual(running + 3);
});
