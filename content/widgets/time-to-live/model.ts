import type { StateOf } from 'lockstep/figures/parts/fragment.ts';
import { decades, numberKnob } from 'lockstep/figures/parts/knobs.ts';

const durationSteps = [
  0, 0.1, 0.2, 0.5, 1, 2, 5, 10, 20, 30, 60, 120, 300, 600, 1200, 1800, 3600, 7200, 14_400, 28_800, 86_400,
];

export const knobs = {
  /** Reads of one key per second, as a Poisson process. */
  rate: numberKnob(10, decades(0.0001, 10_000)),
  ttlS: numberKnob(60, durationSteps),
  /** The mean time between changes of the value, which are also a Poisson process. */
  changeS: numberKnob(300, durationSteps.slice(4)),
  /** The time to load the value. */
  loadS: numberKnob(0.1, [0, 0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1, 2, 5]),
};
export type State = StateOf<typeof knobs>;

/** Assumes instantaneous loads. Of the 1 + λT reads from one load to the next, λT are hits. */
export const hitRatio = ({ rate, ttlS }: Pick<State, 'rate' | 'ttlS'>): number =>
  (rate * ttlS) / (1 + rate * ttlS);

/** The fraction of its TTL for which an entry is stale: 1 − (1 − e^(−T/C)) C/T. */
export function staleShare({ ttlS, changeS }: Pick<State, 'ttlS' | 'changeS'>): number {
  const changesPerTtl = ttlS / changeS;
  return changesPerTtl === 0 ? 0 : 1 - (1 - Math.exp(-changesPerTtl)) / changesPerTtl;
}

/**
 * The fraction of reloads that return an unchanged value. That requires no change during the TTL or before
 * the next read: e^(−T/C) · λC / (1 + λC).
 */
export const unchangedReloadShare = ({
  rate,
  ttlS,
  changeS,
}: Pick<State, 'rate' | 'ttlS' | 'changeS'>): number =>
  (Math.exp(-ttlS / changeS) * rate * changeS) / (1 + rate * changeS);

/**
 * Loads per expiry without request coalescing: the first read, plus every read while that load is in
 * progress.
 */
export const stampedeSize = ({ rate, loadS }: Pick<State, 'rate' | 'loadS'>): number => 1 + rate * loadS;
