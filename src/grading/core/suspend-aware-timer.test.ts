import { expect, it } from 'vitest';
import { setSuspendAwareTimeout } from './suspend-aware-timer.ts';

/** Timers that fire only in `run`, each `lateMs` after it is due. */
function manualTimers() {
  let now = 0;
  let next: { action: () => void; ms: number } | undefined;
  return {
    setTimeout: (action: () => void, ms: number) => (next = { action, ms }),
    clearTimeout: () => (next = undefined),
    now: () => now,
    /** Advances time by `ms`. Returns the time that was left when no timer remained. */
    run(ms: number, lateMs = 0): number {
      const end = now + ms;
      while (next && now < end) {
        const { action, ms: wait } = next;
        next = undefined;
        now += wait + lateMs;
        action();
      }
      return Math.max(0, end - now);
    },
  };
}

it('counts elapsed time, even if timers are throttled to one per second', () => {
  for (const lateMs of [0, 30, 900]) {
    const clock = manualTimers();
    let calls = 0;
    setSuspendAwareTimeout(() => (calls += 1), 3_000, clock);
    clock.run(2_800 - lateMs, lateMs);
    expect(calls).toBe(0);
    clock.run(2_000, lateMs);
    expect(calls).toBe(1);
  }
});

it('does not count time spent suspended', () => {
  const clock = manualTimers();
  let hasFired = false;
  setSuspendAwareTimeout(() => (hasFired = true), 1_000, clock);
  clock.run(500);
  clock.run(1, 3_600_000);
  clock.run(300);
  expect(hasFired).toBe(false);
  expect(clock.run(1_000)).toBeGreaterThan(0);
  expect(hasFired).toBe(true);
});

it('never fires after it is cancelled', () => {
  const clock = manualTimers();
  const stop = setSuspendAwareTimeout(() => expect.unreachable(), 1_000, clock);
  clock.run(500);
  stop();
  expect(clock.run(5_000)).toBe(5_000);
});
