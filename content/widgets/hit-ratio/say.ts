import { duration, percent } from '../../../src/figures/parts/quantity.ts';
import { localMean, sharedMean, worthTheHop, type State } from './model.ts';

/** The latency of an in-process cache that always hits is shown as "no time". */
export const mean = (ms: number): string => (ms < 1e-6 ? 'no time' : duration(ms / 1000, 2));

/** Says which cache is faster, and gives the break-even hit ratio of the shared one. */
export function sentence(state: State): string {
  const [here, there, from] = [localMean(state), sharedMean(state), worthTheHop(state)];
  const isShared = there < here;
  const isEven = mean(here) === mean(there);
  const winner = isShared ? 'The shared cache is faster' : 'The local cache, inside the process, is faster';
  const result = isEven
    ? `Both caches take ${mean(here)} on average.`
    : `${winner}: ${mean(Math.min(here, there))} on average, against ${mean(Math.max(here, there))}.`;
  const pays =
    from <= 1
      ? `${isShared && !isEven ? 'It' : 'The shared cache'} pays off from a hit ratio of ${percent(Math.max(0, from))}.`
      : 'The trip to the shared cache takes so long that no hit ratio makes up for it.';
  return `${result} ${pays}`;
}
