import { sum } from 'lockstep/figures/parts/sum.ts';
import type { StateOf } from 'lockstep/figures/parts/fragment.ts';
import { choiceKnob, evenly, numberKnob, wholeKnob } from 'lockstep/figures/parts/knobs.ts';

export const knobs = {
  /** Requests per second outside the spike. */
  load: numberKnob(1200, evenly(100, 1900, 50)),
  /** Maximum attempts per request, including the first. */
  tries: wholeKnob(3, 1, 4),
  /** Maximum length of the server's queue; 0 means unbounded. */
  bound: numberKnob(0, [0, 100, 500, 900, 1000, 1100, 2000, 5000]),
  /** The clients' protection against retry storms. */
  guard: choiceKnob('none', ['none', 'budget', 'breaker']),
};
export type State = StateOf<typeof knobs>;

/** Requests per second that the server can handle, including those whose client has timed out. */
export const capacity = 2000;
/** The client timeout, the spike with its rate, and the end of the plot. Times are in seconds. */
export const timeoutS = 0.5;
export const spike = { from: 5, to: 15, rate: 2500 };
export const endS = 120;

const ticksPerSecond = 100; // ticks
const timeoutTicks = timeoutS * ticksPerSecond;
/** Exponential backoff with full jitter, starting at up to 100 ms. In ticks. */
const initialBackoff = 0.1 * ticksPerSecond;
/** The allowed ratio of retries to first attempts. */
const retryBudget = 0.1;
const breakerOpenTicks = 5 * ticksPerSecond;

/** Request counts for one second, and the queue length at its end. */
export interface SecondStats {
  inTime: number;
  /** Served after the attempt had timed out. */
  late: number;
  /** Requests sent, including retries. */
  sent: number;
  queue: number;
  /** Whether the circuit breaker was open at the end of the second. */
  breakerOpen: boolean;
}

/** Queued requests from one tick, indexed by the number of earlier attempts. */
interface Batch {
  at: number;
  counts: number[];
}

/** A fluid model of a server with a queue and retrying clients, in 10 ms ticks. */
export function simulate(state: State, seconds = endS): SecondStats[] {
  const clients = createClients(state);
  const server = createServer(state.bound);
  return Array.from({ length: seconds }, (_, time) => {
    const second: SecondStats = { inTime: 0, late: 0, sent: 0, queue: 0, breakerOpen: false };
    const rate = time >= spike.from && time < spike.to ? spike.rate : state.load;
    for (let now = time * ticksPerSecond; now < (time + 1) * ticksPerSecond; now += 1) {
      const sent = clients.send(now, rate / ticksPerSecond, server.length());
      const rejected = server.admit({ at: now, counts: sent });
      const timedOut = server.stillQueued(now - timeoutTicks);
      const { inTime, late } = server.serve(now);
      clients.recordOutcomes(now, inTime, sum(rejected) + sum(timedOut));
      clients.retry(
        now,
        rejected.map((count, tries) => count + (timedOut[tries] ?? 0)),
      );
      second.inTime += inTime;
      second.late += late;
      second.sent += sum(sent);
    }
    return { ...second, queue: Math.max(0, server.length()), breakerOpen: clients.isOpen() };
  });
}

/** Requests per second that reach the server while every attempt times out. */
export const amplifiedLoad = ({ load, tries, guard }: State): number =>
  guard === 'none' ? load * tries : load * (guard === 'budget' ? Math.min(tries, 1 + retryBudget) : 1);

/**
 * Seconds after the spike until all responses stay in time; `Infinity` if the system never recovers by
 * itself. Recovery beyond the simulated period is extrapolated: the queue drains at the capacity minus
 * `amplifiedLoad`.
 */
export function recoveryTime(state: State, seconds: readonly SecondStats[]): number {
  const lastLate = seconds.findLastIndex(({ late, breakerOpen }) => late > 1 || breakerOpen) + 1;
  if (lastLate < seconds.length) return Math.max(0, lastLate - spike.to);
  const drainRate = capacity - amplifiedLoad(state);
  const waiting = seconds.at(-1)?.queue ?? 0;
  return drainRate > 0 ? seconds.length - spike.to + waiting / drainRate : Infinity;
}

function createServer(bound: number) {
  const queue: Batch[] = [];
  let head = 0;
  let length = 0;
  const perTick = capacity / ticksPerSecond;
  return {
    length: () => length,
    /** Admits what fits in the queue, and returns the rejected rest. */
    admit(batch: Batch): number[] {
      const all = sum(batch.counts);
      const share = bound === 0 || all === 0 ? 1 : Math.min(1, Math.max(0, bound - length) / all);
      queue.push({ at: batch.at, counts: batch.counts.map((count) => count * share) });
      length += all * share;
      return batch.counts.map((count) => count * (1 - share));
    },
    /** The requests that arrived at that tick and are still queued. */
    stillQueued: (at: number): readonly number[] => queue[at]?.counts ?? [],
    serve(now: number) {
      const done = { inTime: 0, late: 0 };
      let remaining = perTick;
      for (let batch = queue[head]; batch && remaining > 1e-9; batch = queue[head]) {
        const all = sum(batch.counts);
        const part = Math.min(remaining, all);
        done[now - batch.at < timeoutTicks ? 'inTime' : 'late'] += part;
        batch.counts = batch.counts.map((count) => count * (1 - part / (all || 1)));
        remaining -= part;
        length -= part;
        if (part < all) break;
        head += 1;
      }
      return done;
    },
  };
}

function createClients({ tries, guard }: State) {
  const pendingRetries = new Map<number, number[]>(); // retries, by the tick at which they are due
  const noRequests = () => Array.from({ length: tries }, () => 0);
  let tokens = 0; // the remaining retry budget
  // Recent outcomes, and the breaker's state.
  let successes = 0;
  let failures = 0;
  let openUntil = -1;
  return {
    isOpen: () => openUntil >= 0,
    send(now: number, firstAttempts: number, queue: number): number[] {
      const counts = pendingRetries.get(now) ?? noRequests();
      pendingRetries.delete(now);
      counts[0] = firstAttempts;
      tokens = Math.min(capacity * retryBudget, tokens + firstAttempts * retryBudget);
      if (openUntil < 0) return counts;
      if (now < openUntil) return noRequests();
      // Half-open: one probe request is sent, and succeeds if the queue is short enough.
      openUntil = queue / capacity < timeoutS ? -1 : now + breakerOpenTicks;
      return openUntil < 0 ? counts : noRequests();
    },
    /** Tracks the outcomes of about the last second, and opens the breaker when half of the requests fail. */
    recordOutcomes(now: number, succeeded: number, failed: number) {
      successes = successes * (1 - 1 / ticksPerSecond) + succeeded;
      failures = failures * (1 - 1 / ticksPerSecond) + failed;
      if (guard !== 'breaker' || openUntil >= 0 || failures < successes || failures < 20) return;
      openUntil = now + breakerOpenTicks;
      successes = 0;
      failures = 0;
      pendingRetries.clear();
    },
    retry(now: number, failed: readonly number[]) {
      if (openUntil >= 0) return;
      const wanted = sum(failed.slice(0, tries - 1));
      const share = guard === 'budget' ? Math.min(1, tokens / (wanted || 1)) : 1;
      tokens -= wanted * share;
      for (let attempt = 0; attempt < tries - 1; attempt += 1) {
        const count = (failed[attempt] ?? 0) * share;
        const backoff = initialBackoff * 2 ** attempt;
        for (let tick = 1; count > 1e-9 && tick <= backoff; tick += 1) {
          const due = pendingRetries.get(now + tick) ?? noRequests();
          due[attempt + 1] = (due[attempt + 1] ?? 0) + count / backoff;
          pendingRetries.set(now + tick, due);
        }
      }
    },
  };
}
