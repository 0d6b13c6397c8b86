import type { StateOf } from 'lockstep/figures/parts/fragment.ts';
import { decades, evenly, numberKnob, wholeKnob } from 'lockstep/figures/parts/knobs.ts';

export const knobs = {
  /** The serial fraction α, in percent. */
  serial: numberKnob(5, [
    0,
    0.1,
    0.2,
    0.5,
    ...evenly(1, 10, 0.5),
    ...evenly(11, 30, 1),
    ...evenly(35, 100, 5),
  ]),
  /** The coherency cost β per pair of processors, as a percentage of one unit of work. */
  crosstalk: numberKnob(0, [0, ...decades(0.001, 1, [1, 1.5, 2, 3, 5, 7])]),
  processors: {
    ...wholeKnob(32, 1, 256),
    steps: [...evenly(1, 16, 1), 20, 24, 32, 40, 48, 64, 80, 96, 128, 160, 192, 256],
  },
};
export type State = StateOf<typeof knobs>;

/**
 * The speedup on `count` processors, N / (1 + α (N − 1) + β N (N − 1)). This is N. J. Gunther's universal
 * scalability law (1993); with β = 0 it is Amdahl's law (1967).
 */
export function speedup(count: number, { serial, crosstalk }: Omit<State, 'processors'>): number {
  const alpha = serial / 100;
  const beta = crosstalk / 100;
  return count / (1 + alpha * (count - 1) + beta * count * (count - 1));
}

/** Amdahl's limit on the speedup, 1/α. */
export const amdahlLimit = ({ serial }: Pick<State, 'serial'>): number =>
  serial === 0 ? Infinity : 100 / serial;

/** The processor count with the highest speedup, √((1 − α)/β), not rounded; `Infinity` without crosstalk. */
export const optimalProcessors = ({ serial, crosstalk }: Omit<State, 'processors'>): number =>
  crosstalk === 0 ? Infinity : Math.max(1, Math.sqrt((1 - serial / 100) / (crosstalk / 100)));
