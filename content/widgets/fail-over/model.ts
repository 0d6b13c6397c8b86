import type { StateOf } from 'lockstep/figures/parts/fragment.ts';
import { choiceKnob, decades, numberKnob, wholeKnob } from 'lockstep/figures/parts/knobs.ts';

const lags = decades(5, 500, [1, 1.2, 1.5, 2, 3, 5, 7]);

export const knobs = {
  /** The number of followers that must acknowledge a write before the leader does. */
  wait: wholeKnob(0, 0, 2),
  /** One-way delay between the leader and each follower. */
  lagAMs: numberKnob(50, lags),
  lagBMs: numberKnob(120, lags),
  /** The interval between writes. */
  everyMs: numberKnob(10, [5, 10, 20, 30, 50]),
  /** The number of followers that are down throughout, starting with B. */
  away: wholeKnob(0, 0, 2),
  /** Which follower is promoted: the most up-to-date one, or the other. */
  promote: choiceKnob('most', ['most', 'other']),
};
export type State = StateOf<typeof knobs>;

/** When the leader crashes, in ms after the first write. */
export const crashAt = 300;

interface Write {
  at: number;
  /** When the client received the acknowledgement; `undefined` if the leader crashed first. */
  ackedAt?: number;
  /** Whether the new leader has it. */
  survives: boolean;
}

export interface FailoverResult {
  writes: Write[];
  /** The new leader, if there is a follower left. */
  leader?: 'A' | 'B';
  /** Write latency in ms; `Infinity` if too many followers are down. */
  latency: number;
}

/**
 * Writes arrive at regular intervals until the leader crashes. Writes still in flight at that point are lost.
 */
export function simulate(state: State): FailoverResult {
  const { wait, everyMs, promote } = state;
  const up = liveFollowers(state).sort((a, b) => a.lag - b.lag);
  const latency = wait === 0 ? 0 : 2 * (up[wait - 1]?.lag ?? Infinity);
  const promoted = promote === 'most' ? up[0] : (up[1] ?? up[0]);
  const count = Math.floor(crashAt / everyMs);
  const writes = Array.from({ length: count }, (_, index): Write => {
    const at = index * everyMs;
    const ackedAt = at + latency;
    return {
      at,
      survives: promoted !== undefined && at + promoted.lag <= crashAt,
      ...(ackedAt <= crashAt && { ackedAt }),
    };
  });
  return { writes, latency, ...(promoted && { leader: promoted.name }) };
}

/** The followers that are up, each with its lag in ms. */
export const liveFollowers = ({ lagAMs, lagBMs, away }: State): { name: 'A' | 'B'; lag: number }[] =>
  [
    { name: 'A' as const, lag: lagAMs },
    { name: 'B' as const, lag: lagBMs },
  ].slice(0, 2 - away);

/** Writes that were acknowledged but are missing on the new leader. */
export const lostWrites = ({ writes }: FailoverResult): Write[] =>
  writes.filter(({ ackedAt, survives }) => ackedAt !== undefined && !survives);
