import type { StateOf } from '../../../src/figures/parts/fragment.ts';
import { choiceKnob, evenly, numberKnob, wholeKnob } from '../../../src/figures/parts/knobs.ts';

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
export const limitS = 0.5;
export const spike = { from: 5, to: 15, rate: 2500 };
export const endS = 120;

const perSecond = 100; // ticks
const limit = limitS * perSecond;
/** Exponential backoff with full jitter, starting at up to 100 ms. In ticks. */
const firstPause = 0.1 * perSecond;
/** The allowed ratio of retries to first attempts. */
const budget = 0.1;
const openFor = 5 * perSecond;

/** Request counts for one second, and the queue length at its end. */
export interface Second {
  inTime: number;
  /** Served after the attempt had timed out. */
  late: number;
  /** Requests sent, including retries. */
  sent: number;
  queue: number;
  /** Whether the circuit breaker was open at the end of the second. */
  open: boolean;
}

/** Queued requests from one tick, indexed by the number of earlier attempts. */
interface Batch {
  at: number;
  counts: number[];
}

/** A fluid model of a server with a queue and retrying clients, in 10 ms ticks. */
export function history(state: State, seconds = endS): Second[] {
  const clients = openClients(state);
  const server = openServer(state.bound);
  return Array.from({ length: seconds }, (_, time) => {
    const second: Second = { inTime: 0, late: 0, sent: 0, queue: 0, open: false };
    const rate = time >= spike.from && time < spike.to ? spike.rate : state.load;
    for (let now = time * perSecond; now < (time + 1) * perSecond; now += 1) {
      const sent = clients.send(now, rate / perSecond, server.length());
      const refused = server.take({ at: now, counts: sent });
      const gaveUp = server.waitingSince(now - limit);
      const { inTime, late } = server.work(now);
      clients.hear(now, inTime, sum(refused) + sum(gaveUp));
      clients.retry(
        now,
        refused.map((count, tries) => count + (gaveUp[tries] ?? 0)),
      );
      second.inTime += inTime;
      second.late += late;
      second.sent += sum(sent);
    }
    return { ...second, queue: Math.max(0, server.length()), open: clients.isOpen() };
  });
}

/** Requests per second that reach the server while every attempt times out. */
export const whileFailing = ({ load, tries, guard }: State): number =>
  guard === 'none' ? load * tries : load * (guard === 'budget' ? Math.min(tries, 1 + budget) : 1);

/**
 * Seconds after the spike until all responses stay in time; `Infinity` if the system never recovers by
 * itself. Recovery beyond the simulated period is extrapolated: the queue drains at the capacity minus
 * `amplifiedLoad`.
 */
export function recovery(state: State, seconds: readonly Second[]): number {
  const lastLate = seconds.findLastIndex(({ late, open }) => late > 1 || open) + 1;
  if (lastLate < seconds.length) return Math.max(0, lastLate - spike.to);
  const drained = capacity - whileFailing(state);
  const waiting = seconds.at(-1)?.queue ?? 0;
  return drained > 0 ? seconds.length - spike.to + waiting / drained : Infinity;
}

const sum = (counts: readonly number[]): number => counts.reduce((all, count) => all + count, 0);

function openServer(bound: number) {
  const queue: Batch[] = [];
  let [first, length] = [0, 0];
  const perTick = capacity / perSecond;
  return {
    length: () => length,
    /** Admits what fits in the queue, and returns the rejected rest. */
    take(batch: Batch): number[] {
      const all = sum(batch.counts);
      const share = bound === 0 || all === 0 ? 1 : Math.min(1, Math.max(0, bound - length) / all);
      queue.push({ at: batch.at, counts: batch.counts.map((count) => count * share) });
      length += all * share;
      return batch.counts.map((count) => count * (1 - share));
    },
    /** The requests that arrived at that tick and are still queued. */
    waitingSince: (at: number): readonly number[] => queue[at]?.counts ?? [],
    work(now: number) {
      const done = { inTime: 0, late: 0 };
      let left = perTick;
      for (let batch = queue[first]; batch && left > 1e-9; batch = queue[first]) {
        const all = sum(batch.counts);
        const part = Math.min(left, all);
        done[now - batch.at < limit ? 'inTime' : 'late'] += part;
        batch.counts = batch.counts.map((count) => count * (1 - part / (all || 1)));
        left -= part;
        length -= part;
        if (part < all) break;
        first += 1;
      }
      return done;
    },
  };
}

function openClients({ tries, guard }: State) {
  const later = new Map<number, number[]>(); // retries, by the tick at which they are due
  const nobody = () => Array.from({ length: tries }, () => 0);
  let tokens = 0; // the remaining retry budget
  let [good, bad, openUntil] = [0, 0, -1]; // recent outcomes, and the breaker's state
  return {
    isOpen: () => openUntil >= 0,
    send(now: number, fresh: number, queue: number): number[] {
      const counts = later.get(now) ?? nobody();
      later.delete(now);
      counts[0] = fresh;
      tokens = Math.min(capacity * budget, tokens + fresh * budget);
      if (openUntil < 0) return counts;
      if (now < openUntil) return nobody();
      // Half-open: one probe request is sent, and succeeds if the queue is short enough.
      openUntil = queue / capacity < limitS ? -1 : now + openFor;
      return openUntil < 0 ? counts : nobody();
    },
    /** Tracks the outcomes of about the last second, and opens the breaker when half of the requests fail. */
    hear(now: number, answered: number, failed: number) {
      good = good * (1 - 1 / perSecond) + answered;
      bad = bad * (1 - 1 / perSecond) + failed;
      if (guard !== 'breaker' || openUntil >= 0 || bad < good || bad < 20) return;
      openUntil = now + openFor;
      [good, bad] = [0, 0];
      later.clear();
    },
    retry(now: number, failed: readonly number[]) {
      if (openUntil >= 0) return;
      const wanted = sum(failed.slice(0, tries - 1));
      const share = guard === 'budget' ? Math.min(1, tokens / (wanted || 1)) : 1;
      tokens -= wanted * share;
      for (let before = 0; before < tries - 1; before += 1) {
        const count = (failed[before] ?? 0) * share;
        const pause = firstPause * 2 ** before;
        for (let tick = 1; count > 1e-9 && tick <= pause; tick += 1) {
          const due = later.get(now + tick) ?? nobody();
          due[before + 1] = (due[before + 1] ?? 0) + count / pause;
          later.set(now + tick, due);
        }
      }
    },
  };
}
