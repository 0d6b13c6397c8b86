import type { StateOf } from '../../../src/figures/parts/fragment.ts';
import { choiceKnob, decades, evenly, numberKnob } from '../../../src/figures/parts/knobs.ts';

const fine = [1, 1.5, 2, 3, 4, 5, 6, 8];

export const knobs = {
  people: numberKnob(10_000_000, decades(100, 1e10, fine)),
  /** Daily active users, as a percentage of all users. */
  active: numberKnob(10, decades(0.1, 100, fine)),
  /** Actions per active user per day. */
  actions: numberKnob(2, decades(0.1, 10_000, fine)),
  /** The period over which a day's actions arrive. */
  within: choiceKnob('day', ['day', 'hour', 'ten-minutes']),
  /** The ratio of peak load to mean load in that period. */
  peak: numberKnob(3, [1, 1.5, 2, 3, 4, 5, 8, 10, 20, 50, 100]),
  /** Percentage of actions that store data. */
  writes: numberKnob(100, [0, ...decades(0.1, 100, fine)]),
  /** Bytes that one action transfers and, if it is a write, stores. */
  size: numberKnob(300_000, decades(10, 1e10, fine)),
  copies: numberKnob(3, evenly(1, 6, 1)),
  years: numberKnob(1, [...evenly(1, 10, 1)]),
  /** Actions per second that one server handles. */
  machine: numberKnob(1000, decades(1, 1_000_000, fine)),
  /** Disk size in terabytes. */
  disk: numberKnob(8, [0.5, 1, 2, 4, 8, 16, 20, 24, 32]),
};
export type State = StateOf<typeof knobs>;

export const seconds = { day: 86_400, hour: 3600, 'ten-minutes': 600 };
const terabyte = 1e12;

/** Rates are per second and sizes are in bytes. */
export function estimate(state: State) {
  const daily = state.people * (state.active / 100) * state.actions;
  const mean = daily / seconds[state.within];
  const atPeak = mean * state.peak;
  const stored = daily * (state.writes / 100) * state.size;
  const kept = stored * state.copies;
  const total = kept * 365 * state.years;
  return {
    daily,
    mean,
    atPeak,
    /** Bytes per second at peak load. */
    traffic: atPeak * state.size,
    stored,
    kept,
    total,
    machines: Math.ceil(atPeak / state.machine),
    disks: Math.ceil(total / (state.disk * terabyte)),
  };
}

/** The exponent of the nearest power of two on a logarithmic scale. */
export const powerOfTwo = (value: number): number => Math.round(Math.log2(value));
