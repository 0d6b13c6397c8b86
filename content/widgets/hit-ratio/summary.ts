import { duration, percent } from 'lockstep/figures/parts/quantity.ts';
import { localMean, sharedMean, breakEvenRatio, type State } from './model.ts';

/** The latency of an in-process cache that always hits is shown as 0 ms. */
export const formatMean = (ms: number): string => (ms < 1e-6 ? '0\u00a0ms' : duration(ms / 1000, 2));

/** Says which cache is faster, and gives the break-even hit ratio of the shared one. */
export function summarise(state: State): string {
  const localLatency = localMean(state);
  const sharedLatency = sharedMean(state);
  const breakEven = breakEvenRatio(state);
  const isShared = sharedLatency < localLatency;
  const isTie = formatMean(localLatency) === formatMean(sharedLatency);
  const winner = isShared ? 'The shared cache is faster' : 'The local cache is faster';
  const result = isTie
    ? `Both caches take ${formatMean(localLatency)} on average.`
    : `${winner}: ${formatMean(Math.min(localLatency, sharedLatency))} on average, compared with ${formatMean(Math.max(localLatency, sharedLatency))}.`;
  const pays =
    breakEven <= 1
      ? `${isShared && !isTie ? 'It' : 'The shared cache'} breaks even at a hit ratio of ${percent(Math.max(0, breakEven))}.`
      : 'The round trip to the shared cache is so slow that no hit ratio makes up for it.';
  return `${result} ${pays}`;
}
