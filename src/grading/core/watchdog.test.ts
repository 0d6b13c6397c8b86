import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { EngineEvent } from './events.ts';
import { watch } from './watchdog.ts';
import type { Overrun, Pace } from './watchdog.ts';

const limits = { testMs: 1_000, suiteMs: 5_000, memoryMb: 64 };
const stage: EngineEvent = { type: 'stage-started', stage: 's', tests: [] };
const test: EngineEvent = { type: 'test-started', id: 'a', limitMs: limits.testMs };

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** Watches an engine in which a test has begun, on a computer that is `slowness` times slower than usual. */
function begin(slowness: number, pace: Pace = { slowness: 1, spentMs: new Map() }) {
  const overruns: Overrun[] = [];
  const dog = watch(
    { limits },
    pace,
    undefined,
    (what) => overruns.push(what),
    () => slowness,
  );
  for (const event of [{ type: 'ready' } as const, stage, test]) dog.see(event);
  return { overruns, dog, pace };
}

/** Lets time go by in an engine that says that it waits. */
function rest(dog: ReturnType<typeof watch>, ms: number): void {
  for (let at = 0; at < ms; at += 100) {
    dog.see({ type: 'idle' });
    vi.advanceTimersByTime(100);
  }
}

it('gives a test its time, and on a slow computer that much more', () => {
  for (const slowness of [1, 4]) {
    const { overruns } = begin(slowness);
    vi.advanceTimersByTime(900 * slowness);
    expect(overruns).toEqual([]);
    vi.advanceTimersByTime(300 * slowness);
    expect(overruns).toEqual([{ scope: 'test', afterMs: 1_000 * slowness, isWaiting: false, slowness }]);
  }
});

it('gives a test that waits no more time on a slow computer', () => {
  const { overruns, dog } = begin(6);
  rest(dog, 1_200);
  expect(overruns).toEqual([{ scope: 'test', afterMs: 1_000, isWaiting: true, slowness: 1 }]);
});

it('counts the time of a stage over all attempts', () => {
  const { pace, dog } = begin(1);
  for (let i = 0; i < 9; i += 1) {
    vi.advanceTimersByTime(500);
    dog.see(test);
  }
  dog.stop();
  const { overruns } = begin(1, pace);
  vi.advanceTimersByTime(700);
  expect(overruns).toMatchObject([{ scope: 'stage', afterMs: 5_000 }]);
});
