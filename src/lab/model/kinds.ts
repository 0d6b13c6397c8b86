import type { ComponentKind, Component } from './components.ts';

/*
 * Facts about component kinds that the engine needs at run time. They are separate from the large schemas so
 * that a widget can simulate a design without bundling those.
 */

/** The number of machines that share a component's work. For a queue, these are its workers. */
export function machineCount(component: Component): number {
  if (component.kind === 'service') return component.instances;
  if (component.kind === 'cache') return component.nodes;
  if (component.kind === 'database') return component.shards * (1 + component.replicas);
  return component.kind === 'queue' ? component.workers : 1;
}

/** Whether a kind has a limited number of cores, and can therefore saturate. */
export const hasCores = (kind: ComponentKind): boolean =>
  kind === 'service' || kind === 'cache' || kind === 'database' || kind === 'queue';

/** Whether a kind forwards each request to exactly one callee. Accepts the unvalidated kind of a draft. */
export const isProxy = (kind: unknown): boolean =>
  kind === 'balancer' || kind === 'limiter' || kind === 'breaker';

/** The default display name of each kind. */
export const kindNames: Record<ComponentKind, string> = {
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
