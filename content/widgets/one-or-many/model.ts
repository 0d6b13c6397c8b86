import type { StateOf } from 'lockstep/figures/parts/fragment.ts';
import { evenly, numberKnob, wholeKnob } from 'lockstep/figures/parts/knobs.ts';
import { steadyState } from '../littles-law/model.ts';

export const knobs = {
  servers: wholeKnob(1, 1, 4),
  /** The service time of one request. */
  workMs: numberKnob(200, evenly(50, 400, 50)),
};
export type State = StateOf<typeof knobs>;

/** Peak load, in requests per second. */
export const peakRate = 6;

/**
 * Response time in seconds, with `rate` Poisson arrivals per second and a constant service time. Returns
 * `Infinity` at or above the capacity.
 */
export const responseTime = ({ servers, workMs }: State, rate: number): number =>
  steadyState({ rate, serviceMs: workMs, workers: servers, varies: 'arrivals' }).responseTime;

/** Maximum throughput, in requests per second. */
export const maxThroughput = ({ servers, workMs }: State): number => (1000 * servers) / workMs;
