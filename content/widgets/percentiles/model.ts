import type { StateOf } from 'lockstep/figures/parts/fragment.ts';
import { decades, numberKnob, wholeKnob } from 'lockstep/figures/parts/knobs.ts';

export const knobs = {
  /** Mean latency of the fast requests. */
  typicalMs: numberKnob(80, [5, 10, 20, 40, 60, 80, 100, 150, 200, 300, 500]),
  /** Percentage of slow requests. */
  slow: numberKnob(1, [0, 0.1, 0.2, 0.5, 1, 1.5, 2, 3, 5, 7, 10, 20]),
  /** Mean latency of the slow requests. */
  slowMs: numberKnob(10_000, [100, 200, 500, 1000, 2000, 3000, 5000, 10_000, 20_000]),
  /** The number of parallel requests that a page waits for. */
  fanOut: { ...wholeKnob(1, 1, 200), steps: decades(1, 200, [1, 2, 3, 4, 5, 6, 8]) },
};
export type State = StateOf<typeof knobs>;

/** The range of the axis, in ms. It covers nearly all requests at both ends of every slider. */
export const axisRange = [1, 200_000] as const;

/** The standard deviation of the logarithm of the fast requests' latency. */
const spread = 0.35;
/** The minimum latency of a slow request, as a fraction of their mean. The remainder is exponential. */
const minSlowFraction = 0.3;

/**
 * The share of requests that take at most `ms`. Fast ones are log-normal, and slow ones shifted exponential.
 */
function requestCdf(ms: number, { typicalMs, slow, slowMs }: State): number {
  if (ms <= 0) return 0;
  const center = Math.log(typicalMs) - spread ** 2 / 2; // so that the mean is `typicalMs`
  const fastShare = normalCdf((Math.log(ms) - center) / spread);
  const over = ms / slowMs - minSlowFraction;
  const slowShare = over <= 0 ? 0 : 1 - Math.exp(-over / (1 - minSlowFraction));
  return (1 - slow / 100) * fastShare + (slow / 100) * slowShare;
}

/** The share of pages that take at most `ms`. A page waits for its slowest request. */
export const pageCdf = (ms: number, state: State): number => requestCdf(ms, state) ** state.fanOut;

/**
 * The page latency at a quantile, in ms, with a tolerance of a thousandth of the remaining tail. Without it,
 * the p99 of 99 % fast and 1 % slow requests would fall in the gap between the two groups.
 */
export function percentile(share: number, state: State): number {
  const target = share - (1 - share) / 1000;
  let min = 1e-3;
  let max = 1e8;
  for (let round = 0; round < 60; round += 1) {
    const middle = Math.sqrt(min * max);
    if (pageCdf(middle, state) < target) min = middle;
    else max = middle;
  }
  return max;
}

/** The mean page latency in ms, as the integral of the survival function. */
export function mean(state: State): number {
  const min = 0.01;
  const ratio = 1.01;
  let sum = min;
  let at = min;
  while (at < 1e7) {
    const next = at * ratio;
    sum += (next - at) * (1 - pageCdf(Math.sqrt(at * next), state));
    at = next;
  }
  return sum;
}

/** The share of pages that wait for at least one slow request. */
export const slowPageShare = ({ slow, fanOut }: State): number => 1 - (1 - slow / 100) ** fanOut;

/** The share of pages in each of `count` logarithmic bins from `min` to `max` ms. */
export function bins(min: number, max: number, count: number, state: State) {
  const edge = (index: number) => min * (max / min) ** (index / count);
  return Array.from({ length: count }, (_, index) => {
    const from = edge(index);
    const to = edge(index + 1);
    return [from, to, pageCdf(to, state) - pageCdf(from, state)] as const;
  });
}

/** The standard normal CDF, to seven digits (Abramowitz and Stegun, 26.2.17). */
function normalCdf(value: number): number {
  const t = 1 / (1 + 0.231_641_9 * Math.abs(value));
  const tail =
    t *
    (0.319_381_53 + t * (-0.356_563_782 + t * (1.781_477_937 + t * (-1.821_255_978 + t * 1.330_274_429))));
  const above = (Math.exp((-value * value) / 2) / Math.sqrt(2 * Math.PI)) * tail;
  return value > 0 ? 1 - above : above;
}
