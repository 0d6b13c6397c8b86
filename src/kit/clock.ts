import { showState, withShownCalls } from './show.ts';

/** A clock that moves only when the test advances it. */
export interface VirtualClock {
  /** The current time in ms. It does not use `this`, so you can pass it as `now: clock.now`. */
  now: () => number;
  /** Moves the clock forward by `ms`. Throws a RangeError if `ms` is negative. */
  advance: (ms: number) => void;
}

/** A clock that the stepper does not show. */
export const internalClock = (start = 0): VirtualClock => {
  let time = start;
  return {
    now: () => time,
    advance: (ms) => {
      if (!(ms >= 0)) throw new RangeError(`the clock cannot move by ${ms} ms: it only moves forwards`);
      time += ms;
    },
  };
};

/** Creates a clock that stays at `start` ms until it is advanced. */
export const virtualClock = (start = 0): VirtualClock => {
  const clock = internalClock(start);
  return withShownCalls(showState('clock', clock.now), clock, ['advance']);
};

/** Captured at load time, before a test can install fake timers. */
const realClocks = [Date.now, performance.now.bind(performance)];

/**
 * Busy-waits until the system clocks have advanced by at least `ms`, for testing code that falls back on
 * them. Much more time may pass, so assert only what must have happened by then, never what must not have.
 */
export const passRealTime = (ms: number): void => {
  const ends = realClocks.map((now) => ({ now, end: now() + ms }));
  while (ends.some(({ now, end }) => now() < end));
};
