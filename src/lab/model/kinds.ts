/**
 * What the lab knows about each kind of component, apart from its settings. It is separate from their large schemas, so
 * that a widget can simulate a design without bundling those.
 */
import type { Component, ComponentKind } from './components.ts';

/** Decides how a kind is routed, wired, checked and blamed. */
type Role =
  | 'client' // sends the requests
  | 'edge' // is outside the data centre, and passes on the requests that it does not answer
  | 'proxy' // forwards each request to exactly one callee
  | 'compute' // runs the application's code
  | 'cache' // holds copies, which it may lose
  | 'store' // keeps what is written to it
  | 'third-party'; // carries out writes, but does not keep the application's data

interface KindFacts {
  /** Its default title. */
  name: string;
  role: Role;
  /** Whether it has a limited number of cores, and can therefore saturate. */
  hasCores: boolean;
  /** Whether handlers get a client for it. */
  hasClient: boolean;
  /** The kinds or roles that it may call in a challenge, unless `mayCall` says otherwise. */
  callees: readonly (ComponentKind | Role)[];
}

const backEnds = ['compute', 'cache', 'store', 'third-party'] as const;
const guarded = ['cdn', ...backEnds] as const;

export const kinds = {
  clients: {
    name: 'Clients',
    role: 'client',
    hasCores: false,
    hasClient: false,
    callees: ['edge', 'service'],
  },
  dns: { name: 'DNS', role: 'edge', hasCores: false, hasClient: false, callees: [] },
  cdn: { name: 'CDN', role: 'edge', hasCores: false, hasClient: false, callees: ['service', 'object-store'] },
  balancer: { name: 'Load balancer', role: 'proxy', hasCores: false, hasClient: false, callees: ['service'] },
  service: { name: 'Service', role: 'compute', hasCores: true, hasClient: false, callees: backEnds },
  cache: { name: 'Cache', role: 'cache', hasCores: true, hasClient: true, callees: [] },
  database: { name: 'Database', role: 'store', hasCores: true, hasClient: true, callees: [] },
  queue: { name: 'Queue', role: 'compute', hasCores: true, hasClient: true, callees: backEnds },
  limiter: { name: 'Rate limiter', role: 'proxy', hasCores: false, hasClient: false, callees: guarded },
  breaker: { name: 'Circuit breaker', role: 'proxy', hasCores: false, hasClient: false, callees: guarded },
  external: { name: 'External service', role: 'third-party', hasCores: false, hasClient: true, callees: [] },
  'object-store': { name: 'Object store', role: 'store', hasCores: false, hasClient: true, callees: [] },
} satisfies Record<ComponentKind, KindFacts>;

/** The kinds that handlers can call. */
export type KindWithClient = {
  [Kind in ComponentKind]: (typeof kinds)[Kind]['hasClient'] extends true ? Kind : never;
}[ComponentKind];

export const isKind = (kind: unknown): kind is ComponentKind =>
  typeof kind === 'string' && Object.hasOwn(kinds, kind);

/** Whether a kind has one of these roles. Accepts the unvalidated kind of a draft. */
export const hasRole = (kind: unknown, ...roles: Role[]): boolean =>
  isKind(kind) && roles.includes(kinds[kind].role);

export const isProxy = (kind: unknown): boolean => hasRole(kind, 'proxy');

/** Whether requests and connections pass through a kind on the way to their destination. */
export const isPassedThrough = (kind: unknown): boolean => hasRole(kind, 'proxy', 'edge');

/** Whether a write has its effect at this kind, so that a second one is a duplicate. */
export const appliesWrites = (kind: unknown): boolean => hasRole(kind, 'store', 'third-party');

export const hasClient = (kind: unknown): kind is KindWithClient => isKind(kind) && kinds[kind].hasClient;

export const hasCores = (kind: ComponentKind): boolean => kinds[kind].hasCores;

export function mayCallByDefault(caller: ComponentKind, callee: ComponentKind): boolean {
  const { callees }: KindFacts = kinds[caller];
  return callees.includes(callee) || callees.includes(kinds[callee].role);
}

/** The number of machines that share a component's work. For a queue, these are its workers. */
export function machineCount(component: Component): number {
  if (component.kind === 'service') return component.instances;
  if (component.kind === 'cache') return component.nodes;
  if (component.kind === 'database') return component.shards * (1 + component.replicas);
  return component.kind === 'queue' ? component.workers : 1;
}

/** The same, if autoscaling has started all that it may. */
export const maxMachineCount = (component: Component): number =>
  (component.kind === 'service' ? component.maxInstances : undefined) ?? machineCount(component);
