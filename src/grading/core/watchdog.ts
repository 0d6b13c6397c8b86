import { startTicker } from './suspend-aware-timer.ts';
import { idleIntervalMs } from './events.ts';
import type { EngineEvent } from './events.ts';
import type { Job } from './runtime.ts';
import { measureSlowness } from './cpu-calibration.ts';

/** What took too long: the start of a world, the loading of a stage's files, a hook, one test, or a stage as a whole. */
export interface Overrun {
  scope: 'start' | 'load' | 'hook' | 'test' | 'stage';
  afterMs: number;
  /** Whether the engine had nothing to do but wait when its time ran out. */
  isWaiting: boolean;
  /** How many times slower than usual the computer was, for which that much more time was given. */
  slowdown: number;
}

/** What a run has learned about time, kept over its attempts. */
export interface RunTiming {
  slowdown: number;
  /** The ms that each stage has had, in all attempts. */
  spentMs: Map<string, number>;
}

/** A world may have to be fetched over a slow network, which is not the learner's doing; in ms. */
const startMs = 30_000;
/** Loading files, and hooks around the tests, may take this long; in ms. */
const loadMs = 2_000;
/** An engine that was at rest for this share of the time has waited. */
const minIdleShare = 0.7;

/**
 * Watches an engine from outside, the only judge of time: a loop that never ends cannot be stopped from within. Calls
 * `onOverrun` once, when the running test, the loading or the stage has had its time. Time in which nothing ran does
 * not count, and a slow computer is given more. `resumed` is the stage that goes on in this attempt.
 */
export function startWatchdog(
  { limits }: Pick<Job, 'limits'>,
  timing: RunTiming,
  resumedStage: string | undefined,
  onOverrun: (what: Overrun) => void,
  measure: () => number = measureSlowness,
) {
  let scope: Overrun['scope'] = 'start';
  let limitMs = startMs;
  let usedMs = 0;
  let idleMs = 0;
  let stage = resumedStage;

  const begin = (next: Overrun['scope'], ms: number): void => {
    scope = next;
    limitMs = ms;
    usedMs = 0;
    idleMs = 0;
  };
  const isWaiting = (): boolean => idleMs > usedMs * minIdleShare;
  const isOverLimit = (used: number, limit: number): boolean => {
    if (used < limit * timing.slowdown) return false;
    timing.slowdown = Math.max(timing.slowdown, measure());
    return used >= limit * timing.slowdown;
  };
  const end = (what: Overrun['scope'], limit: number, slowdown = timing.slowdown): void => {
    stop();
    onOverrun({ scope: what, afterMs: limit * slowdown, isWaiting: isWaiting(), slowdown });
  };
  const stop = startTicker((ms) => {
    usedMs += ms;
    const spentMs = stage === undefined ? 0 : (timing.spentMs.get(stage) ?? 0) + ms;
    if (stage !== undefined) timing.spentMs.set(stage, spentMs);
    // A stage that goes on is charged with the start of its new world, but not ended before it has one.
    if (scope !== 'start' && isOverLimit(spentMs, limits.suiteMs)) end('stage', limits.suiteMs);
    // On a slow computer, work takes longer, but not a wait.
    else if (usedMs >= limitMs && isWaiting()) end(scope, limitMs, 1);
    else if (isOverLimit(usedMs, limitMs)) end(scope, limitMs);
  });

  return {
    observe(event: EngineEvent): void {
      if (event.type === 'idle') idleMs += idleIntervalMs;
      else if (event.type === 'ready') begin('load', loadMs);
      else if (event.type === 'stage-started') {
        ({ stage } = event);
        begin('hook', loadMs);
      } else if (event.type === 'test-started') begin('test', event.limitMs);
      else if (event.type === 'test-finished') begin('hook', loadMs);
      else if (event.type === 'stage-finished') {
        stage = undefined;
        begin('load', loadMs);
      }
    },
    stop,
  };
}
