import type { StateOf } from 'lockstep/figures/parts/fragment.ts';
import { choiceKnob, decades, wholeKnob } from 'lockstep/figures/parts/knobs.ts';
import { operations, type Operation } from './latencies.ts';

export const knobs = {
  show: choiceKnob('all', ['all', 'processor', 'disk', 'network']),
  /** Real time, or a human scale on which a nanosecond takes two seconds. */
  as: choiceKnob('time', ['time', 'human']),
  /** The number of sequential repetitions. */
  times: { ...wholeKnob(1, 1, 1000), steps: decades(1, 1000) },
};
export type State = StateOf<typeof knobs>;

/** The real duration that corresponds to one second on the human scale. */
const humanSecond = 0.5e-9;

/** The operations that match the filter, fastest first, with their latencies scaled for display. */
export function selectOperations({ show, as, times }: State): Operation[] {
  const factor = (as === 'human' ? 1 / humanSecond : 1) * times;
  const matching = operations.filter(({ categories }) => show === 'all' || categories.includes(show));
  return matching.map((operation) => ({
    ...operation,
    ...(operation.in2012 !== undefined && { in2012: operation.in2012 * factor }),
    in2025: [operation.in2025[0] * factor, operation.in2025[1] * factor] as const,
  }));
}

export const geometricMean = ([min, max]: Operation['in2025']): number => Math.sqrt(min * max);

/**
 * The speedup since 2012, using the geometric mean of the range; `undefined` if there is no figure for 2012.
 */
export const speedupSince2012 = ({ in2012, in2025 }: Operation): number | undefined =>
  in2012 && in2012 / geometricMean(in2025);
