import { counted, duration, exact, rounded } from 'lockstep/figures/parts/quantity.ts';
import type { PoolUsage, State } from './model.ts';

/** Says which pool is the bottleneck, and what happens in the other. */
export function summarise(
  { rate, threads, connections, databaseMs }: State,
  { throughput, connectionsInUse, waiting, bottleneck }: PoolUsage,
): string {
  const ms = duration(databaseMs / 1000, 2);
  if (bottleneck === 'nothing')
    return `Both pools are large enough: ${exact(rate)} requests per second × ${ms} keep ${rounded((rate * databaseMs) / 1000, 3)} of ${counted(connections, 'connection')} busy.`;
  const backlog = `The queue for a thread grows by ${rounded(rate - throughput, 3)} requests per second.`;
  const through = `throughput is only ${rounded(throughput, 3)} requests per second`;
  const idle = connections - connectionsInUse;
  if (waiting < 1e-6 && idle < 1e-6)
    return `With ${counted(threads, 'thread')} and ${counted(connections, 'connection')}, ${through}: both pools are exhausted, and enlarging only one would not help. ${backlog}`;
  return bottleneck === 'connections'
    ? `With ${counted(connections, 'connection')}, ${through}: ${rounded(waiting, 3)} of ${counted(threads, 'thread')} are waiting for a connection. ${backlog}`
    : `With ${counted(threads, 'thread')}, ${through}, while ${rounded(idle, 3)} of ${counted(connections, 'connection')} are idle. ${backlog}`;
}
