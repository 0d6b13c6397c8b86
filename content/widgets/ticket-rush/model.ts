import { numberKnob } from 'lockstep/figures/parts/knobs.ts';

export const knobs = { rate: numberKnob(3, [3, 10, 30, 100, 200, 300, 500, 1_000, 2_000, 5_000]) };

/** Capacities are in seat maps per second. */
export const shops = [
  { name: 'Shop A', capacity: 250 },
  { name: 'Shop B', capacity: 5_000 },
];

export const sampleSize = 20;

/** The best case: a shop that rejects the excess load and keeps working at full capacity. */
export const servedOfSample = (rate: number, capacity: number): number =>
  Math.round(sampleSize * Math.min(1, capacity / rate));
