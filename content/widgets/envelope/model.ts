import type { StateOf } from 'lockstep/figures/parts/fragment.ts';
import { choiceKnob, decades, evenly, numberKnob } from 'lockstep/figures/parts/knobs.ts';

const fineDigits = [1, 1.5, 2, 3, 4, 5, 6, 8];

export const knobs = {
  people: numberKnob(10_000_000, decades(100, 1e10, fineDigits)),
  /** Daily active users, as a percentage of all users. */
  active: numberKnob(10, decades(0.1, 100, fineDigits)),
  /** Actions per active user per day. */
  actions: numberKnob(2, decades(0.1, 10_000, fineDigits)),
  /** The period over which a day's actions arrive. */
  within: choiceKnob('day', ['day', 'hour', 'ten-minutes']),
  /** The ratio of peak load to mean load in that period. */
  peak: numberKnob(3, [1, 1.5, 2, 3, 4, 5, 8, 10, 20, 50, 100]),
  /** Percentage of actions that store data. */
  writes: numberKnob(100, [0, ...decades(0.1, 100, fineDigits)]),
  /** Bytes that one action transfers and, if it is a write, stores. */
  size: numberKnob(300_000, decades(10, 1e10, fineDigits)),
  copies: numberKnob(3, evenly(1, 6, 1)),
  years: numberKnob(1, [...evenly(1, 10, 1)]),
  /** Actions per second that one server handles. */
  machine: numberKnob(1000, decades(1, 1_000_000, fineDigits)),
  /** Disk size in terabytes. */
  disk: numberKnob(8, [0.5, 1, 2, 4, 8, 16, 20, 24, 32]),
};
export type State = StateOf<typeof knobs>;

export const periodSeconds = { day: 86_400, hour: 3600, 'ten-minutes': 600 };
const terabyte = 1e12;

/** Rates are per second and sizes are in bytes. */
export function estimate(state: State) {
  const daily = state.people * (state.active / 100) * state.actions;
  const mean = daily / periodSeconds[state.within];
  const peakRate = mean * state.peak;
  const storedDaily = daily * (state.writes / 100) * state.size;
  const replicated = storedDaily * state.copies;
  const total = replicated * 365 * state.years;
  return {
    daily,
    meanRate: mean,
    peakRate,
    /** Bytes per second at peak load. */
    traffic: peakRate * state.size,
    storedDaily,
    replicated,
    total,
    servers: Math.ceil(peakRate / state.machine),
    disks: Math.ceil(total / (state.disk * terabyte)),
  };
}

/** The exponent of the nearest power of two on a logarithmic scale. */
export const nearestPowerOfTwo = (value: number): number => Math.round(Math.log2(value));
