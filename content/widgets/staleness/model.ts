import type { StateOf } from 'lockstep/figures/parts/fragment.ts';
import { numberKnob, wholeKnob } from 'lockstep/figures/parts/knobs.ts';
import { readQuorums } from '../quorum/model.ts';

export const replicas = 3;

export const knobs = {
  w: wholeKnob(1, 1, replicas),
  r: wholeKnob(1, 1, replicas),
  /** The mean time that a write takes to reach a replica. */
  delayMs: numberKnob(10, [2, 5, 10, 20, 30, 50]),
};
export type State = StateOf<typeof knobs>;

/**
 * The probability that a read is stale `afterMs` after the write is acknowledged. That requires none of the R
 * random replicas to be among the first W, and each of them still to lack the write. Delays are independent
 * and exponential, and reads are instantaneous.
 */
export function staleShare({ w, r, delayMs }: State, afterMs: number): number {
  const all = readQuorums({ n: replicas, w, r });
  const missed = all.filter(({ overlap }) => overlap === 0).length / all.length;
  return missed * Math.exp((-r * afterMs) / delayMs);
}

/** Milliseconds after the acknowledgement until at most `share` of the reads are stale. */
export const timeToConsistency = (state: State, share: number): number =>
  Math.max(0, (state.delayMs / state.r) * Math.log(staleShare(state, 0) / share));
