import { counted, duration, exact, rounded } from '../../../src/figures/parts/quantity.ts';
import type { Pools, State } from './model.ts';

/** Says which pool is the bottleneck, and what happens in the other. */
export function sentence(
  { rate, threads, connections, databaseMs }: State,
  { done, connected, waiting, narrow }: Pools,
): string {
  const ms = duration(databaseMs / 1000, 2);
  if (narrow === 'nothing')
    return `Both pools are large enough: ${exact(rate)} a second × ${ms} keep ${rounded((rate * databaseMs) / 1000, 3)} of ${counted(connections, 'connection')} busy.`;
  const more = `Another ${rounded(rate - done, 3)} a second arrive, and the queue for a thread grows for as long as that lasts.`;
  const through = `only ${rounded(done, 3)} requests a second get through`;
  const idle = connections - connected;
  if (waiting < 1e-6 && idle < 1e-6)
    return `With ${counted(threads, 'thread')} and ${counted(connections, 'connection')}, ${through}: both pools are full, and a larger one alone would not help. ${more}`;
  return narrow === 'connections'
    ? `With ${counted(connections, 'connection')}, ${through}: ${rounded(waiting, 3)} of ${counted(threads, 'thread')} do nothing but wait for one. ${more}`
    : `With ${counted(threads, 'thread')}, ${through}, while ${rounded(idle, 3)} of ${counted(connections, 'connection')} are idle. ${more}`;
}
