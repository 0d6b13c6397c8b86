import type { StateOf } from 'lockstep/figures/parts/fragment.ts';
import { evenly, numberKnob } from 'lockstep/figures/parts/knobs.ts';

const ratios = [...evenly(0, 95, 1), ...evenly(95.5, 99, 0.5), ...evenly(99.1, 100, 0.1)];

export const knobs = {
  /** Hit ratios of the in-process cache and the shared cache, in percent. */
  local: numberKnob(45, ratios),
  shared: numberKnob(70, ratios),
  /** Latency of an in-process lookup. */
  localMs: numberKnob(0, [0, 0.001, 0.01, 0.1, 1]),
  /** Round-trip time to the shared cache. */
  hopMs: numberKnob(0.5, [0.1, 0.2, 0.3, 0.5, 1, 2, 3, 5, 10, 20, 50]),
  /** The additional latency of a miss. */
  missMs: numberKnob(20, [1, 2, 3, 5, 10, 15, 20, 30, 50, 100, 200, 500]),
};
export type State = StateOf<typeof knobs>;

/** Mean latency in ms. Every request pays for the lookup, and a miss also pays the miss penalty. */
export const meanLatency = (ratio: number, lookupMs: number, missMs: number): number =>
  lookupMs + (1 - ratio) * missMs;

export const localMean = ({ local, localMs, missMs }: State): number =>
  meanLatency(local / 100, localMs, missMs);
export const sharedMean = ({ shared, hopMs, missMs }: State): number =>
  meanLatency(shared / 100, hopMs, missMs);

/**
 * The hit ratio above which the shared cache beats the local one. A value above 1 means that it never does.
 */
export const breakEvenRatio = (state: State): number => 1 - (localMean(state) - state.hopMs) / state.missMs;
