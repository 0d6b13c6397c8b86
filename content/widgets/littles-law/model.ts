import { choiceKnob, decades, evenly, numberKnob, wholeKnob } from 'lockstep/figures/parts/knobs.ts';
import type { StateOf } from 'lockstep/figures/parts/fragment.ts';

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
export interface SteadyState {
  /** From 0 to 1. */
  utilisation: number;
  waitTime: number;
  responseTime: number;
  inSystem: number;
  inService: number;
}

/** The wait relative to M/M/c when there is less randomness (Pollaczek–Khinchine; exact for one worker). */
const waitFactor = { both: 1, arrivals: 0.5, nothing: 0 };

/** Solves an M/M/c queue with Erlang C, scaled by `waitFactor`, and applies Little's law, L = λ W (1961). */
export function steadyState({ rate, serviceMs, workers, varies }: State): SteadyState {
  const service = serviceMs / 1000;
  const utilisation = (rate * serviceMs) / (1000 * workers); // multiplies first, so that saturation is exactly 1
  const isOverloaded = varies === 'nothing' ? utilisation > 1 : utilisation >= 1;
  if (isOverloaded)
    return {
      utilisation: 1,
      waitTime: Infinity,
      responseTime: Infinity,
      inSystem: Infinity,
      inService: workers,
    };
  const wait =
    varies === 'nothing' ? 0 : (erlangC(workers, rate * service) * service) / (workers * (1 - utilisation));
  const waitTime = wait * waitFactor[varies];
  const responseTime = waitTime + service;
  return { utilisation, waitTime, responseTime, inSystem: rate * responseTime, inService: rate * service };
}

/**
 * The probability that an arrival finds all workers busy, for an offered load below `workers` (A. K. Erlang,
 * 1917).
 */
export function erlangC(workers: number, load: number): number {
  let blocked = 1; // the Erlang B recurrence
  for (let count = 1; count <= workers; count += 1) blocked = (load * blocked) / (count + load * blocked);
  return blocked / (1 - (load / workers) * (1 - blocked));
}

/** Maximum throughput, in requests per second. */
export const maxThroughput = ({ serviceMs, workers }: State): number => (1000 * workers) / serviceMs;
