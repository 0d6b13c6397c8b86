import type { StateOf } from 'lockstep/figures/parts/fragment.ts';
import { choiceKnob, decades, evenly, numberKnob, wholeKnob } from 'lockstep/figures/parts/knobs.ts';
import { seededRandom } from 'lockstep/figures/parts/random.ts';

export const knobs = {
  mode: choiceKnob('lock', ['lock', 'optimistic']),
  /** Each thread has its own core. */
  threads: { ...wholeKnob(8, 1, 64), steps: [...evenly(1, 12, 1), 16, 20, 24, 32, 48, 64] },
  /** Time in the critical section, or from the read to the compare-and-swap. */
  heldUs: numberKnob(1, decades(0.1, 10)),
  /** Mean time between two operations. */
  outsideUs: numberKnob(3, [0, ...decades(0.5, 100)]),
  /** The number of locks or records. Keys are spread evenly over them. */
  stripes: { ...wholeKnob(1, 1, 64), steps: [1, 2, 4, 8, 16, 32, 64] },
  /** Percentage of operations on one hot key. */
  hot: numberKnob(0, evenly(0, 100, 5)),
};
export type State = StateOf<typeof knobs>;

/**
 * One thread's activity over a period: other work, waiting for a lock, the critical section, or a failed
 * attempt.
 */
export interface Interval {
  thread: number;
  from: number;
  to: number;
  kind: 'outside' | 'waiting' | 'inside' | 'wasted';
}

export interface Simulation {
  /** Completed operations per microsecond, over all threads. */
  rate: number;
  /** Fractions of the total thread time. */
  waiting: number;
  wasted: number;
  intervals: Interval[];
}

/** Enough for two significant digits, and few enough to simulate again on every slider step. */
const operationCount = 2000;

/**
 * Each operation picks a stripe, and the time between operations is exponential. Deterministic for a given
 * state.
 */
export function simulate(state: State): Simulation {
  const { threads, heldUs } = state;
  const draw = createRandomDraws(state);
  // A lock is requested at the start of an operation, but a compare-and-swap happens `heldUs` after the read.
  const delay = state.mode === 'optimistic' ? heldUs : 0;
  const recorder = createRecorder();
  const next = (thread: number, from: number): Attempt => {
    const to = from + draw.outsideTime();
    recorder.add(thread, from, to, 'outside');
    return { at: to + delay, stripe: draw.stripe() };
  };
  const ready = Array.from({ length: threads }, (_, thread) => next(thread, 0));
  const freeAt = Array.from({ length: state.stripes }, () => 0);
  let done = 0;
  let end = 0;
  while (done < operationCount) {
    const thread = pickNextThread(ready, draw.tieBreak);
    const attempt = ready[thread];
    if (!attempt) break;
    const since = freeAt[attempt.stripe] ?? 0;
    if (delay > 0 && since > attempt.at - heldUs + 1e-9) {
      // Another thread has swapped since this one read, so it retries immediately.
      recorder.add(thread, attempt.at - heldUs, attempt.at, 'wasted');
      attempt.at += heldUs;
      continue;
    }
    const from = delay > 0 ? attempt.at - heldUs : Math.max(attempt.at, since);
    recorder.add(thread, attempt.at, from, 'waiting');
    recorder.add(thread, from, from + heldUs, 'inside');
    freeAt[attempt.stripe] = from + heldUs;
    end = Math.max(end, from + heldUs);
    done += 1;
    ready[thread] = next(thread, from + heldUs);
  }
  const all = end * threads;
  const { waiting, wasted } = recorder.sums;
  // A finite run can slightly exceed the long-run maximum by chance.
  const rate = Math.min(done / end, uncontendedRate(state));
  return { rate, waiting: waiting / all, wasted: wasted / all, intervals: recorder.intervals };
}

interface Attempt {
  at: number;
  stripe: number;
}

/** Picks the thread that is ready first, so locks are granted in FIFO order. Ties are broken randomly. */
function pickNextThread(ready: readonly Attempt[], tieBreak: () => number): number {
  let best = 0;
  let earliest = Infinity;
  let ties = 0;
  ready.forEach(({ at }, thread) => {
    if (at > earliest + 1e-9) return;
    ties = at < earliest - 1e-9 ? 1 : ties + 1;
    if (ties === 1) earliest = at;
    if (ties === 1 || tieBreak() * ties < 1) best = thread;
  });
  return best;
}

/** Random draws for the time outside the lock, the next stripe and tie-breaking. */
function createRandomDraws({ outsideUs, hot, stripes }: State) {
  const random = seededRandom(3);
  return {
    tieBreak: seededRandom(5),
    outsideTime: () => -outsideUs * Math.log(1 - random()),
    stripe: () => (random() * 100 < hot ? 0 : Math.floor(random() * stripes)),
  };
}

/** Records the first 4,000 intervals, and the total time of each kind. */
function createRecorder() {
  const intervals: Interval[] = [];
  const sums = { outside: 0, waiting: 0, inside: 0, wasted: 0 };
  const add = (thread: number, from: number, to: number, kind: Interval['kind']) => {
    if (to <= from) return;
    sums[kind] += to - from;
    if (intervals.length < 4000) intervals.push({ thread, from, to, kind });
  };
  return { intervals, sums, add };
}

/** Operations per microsecond without contention. */
export const uncontendedRate = ({ threads, heldUs, outsideUs }: State): number =>
  threads / (heldUs + outsideUs);

/**
 * The most operations per microsecond that the busiest lock allows. The same limit applies to
 * compare-and-swap.
 */
export const maxLockRate = ({ heldUs, stripes, hot }: State): number =>
  1 / (heldUs * (hot / 100 + (1 - hot / 100) / stripes));
