import type { Kind, Part } from './parts.ts';

/*
 * What the engine has to know of parts as it runs. It stands apart from their schemas, which are large, so that a widget can run a
 * design without them.
 */

/** How a balancer chooses among the machines behind it. */
export const policies = ['round-robin', 'random', 'two-choices', 'least-busy'] as const;

/** How many machines a part is made of, each with cores of its own. */
export function machineCount(part: Part): number {
  if (part.kind === 'service') return part.instances;
  if (part.kind === 'cache') return part.nodes;
  return part.kind === 'database' ? part.shards * (1 + part.replicas) : 1;
}

/** What a part is called in the picture if its design gives it no name. */
export const kindNames: Record<Kind, string> = {
  clients: 'Clients',
  dns: 'DNS',
  cdn: 'CDN',
  balancer: 'Load balancer',
  service: 'Service',
  cache: 'Cache',
  database: 'Database',
  queue: 'Queue',
  limiter: 'Rate limiter',
  breaker: 'Circuit breaker',
  external: 'External service',
  'object-store': 'Object store',
};
