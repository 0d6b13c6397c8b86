import { choiceKnob, decades, evenly, numberKnob, wholeKnob } from '../../../src/figures/parts/knobs.ts';
import type { StateOf } from '../../../src/figures/parts/fragment.ts';

export const knobs = {
  /** Arrivals per second. */
  rate: numberKnob(50, [...evenly(1, 120, 1), ...evenly(125, 300, 5), ...evenly(320, 1000, 20)]),
  serviceMs: numberKnob(10, decades(1, 1000, [1, 2, 4, 5, 8])),
  workers: {
    ...wholeKnob(1, 1, 200),
    steps: [...evenly(1, 16, 1), 20, 24, 32, 40, 50, 64, 80, 100, 128, 160, 200],
  },
  /** What is random: both arrivals (Poisson) and service times (exponential), only arrivals, or nothing. */
  varies: choiceKnob('both', ['both', 'arrivals', 'nothing']),
};
export type State = StateOf<typeof knobs>;

/** Steady-state means, with times in seconds. Values are `Infinity` if there is no steady state. */
export interface Steady {
  /** From 0 to 1. */
  busy: number;
  waiting: number;
  time: number;
  inside: number;
  atWork: number;
}

/** The wait relative to M/M/c when there is less randomness (Pollaczek–Khinchine; exact for one worker). */
const shareOfWait = { both: 1, arrivals: 0.5, nothing: 0 };

/** Solves an M/M/c queue with Erlang C, scaled by `waitFactor`, and applies Little's law, L = λ W (1961). */
export function steady({ rate, serviceMs, workers, varies }: State): Steady {
  const service = serviceMs / 1000;
  const busy = (rate * serviceMs) / (1000 * workers); // multiplies first, so that saturation is exactly 1
  const isTooMuch = varies === 'nothing' ? busy > 1 : busy >= 1;
  if (isTooMuch) return { busy: 1, waiting: Infinity, time: Infinity, inside: Infinity, atWork: workers };
  const wait =
    varies === 'nothing' ? 0 : (chanceOfWaiting(workers, rate * service) * service) / (workers * (1 - busy));
  const waiting = wait * shareOfWait[varies];
  const time = waiting + service;
  return { busy, waiting, time, inside: rate * time, atWork: rate * service };
}

/**
 * The probability that an arrival finds all workers busy, for an offered load below `workers` (A. K. Erlang,
 * 1917).
 */
export function chanceOfWaiting(workers: number, load: number): number {
  let blocked = 1; // the Erlang B recurrence
  for (let count = 1; count <= workers; count += 1) blocked = (load * blocked) / (count + load * blocked);
  return blocked / (1 - (load / workers) * (1 - blocked));
}

/** Maximum throughput, in requests per second. */
export const capacityOf = ({ serviceMs, workers }: State): number => (1000 * workers) / serviceMs;
