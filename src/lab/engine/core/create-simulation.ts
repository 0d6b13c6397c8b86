import type { Random } from '../../../kit/random.ts';
import type { Call } from '../../model/call.ts';
import type { Component } from '../../model/components.ts';
import type { Design } from '../../model/design.ts';
import { hasRole, isProxy, maxMachineCount } from '../../model/kinds.ts';
import type { LearnerCode } from '../../model/learner-code.ts';
import { bandwidthMbps } from '../../model/machines.ts';
import { isRouted, keyCount } from '../../model/traffic.ts';
import { attachBehaviour } from '../components/attach-behaviour.ts';
import { always, onFailure, onMiss } from '../components/call-state.ts';
import { createComponent, updateMembership } from '../components/component-state.ts';
import { QueueingInstance, type InstanceSpec } from '../components/instance.ts';
import { LearnerQueueAdapter } from '../components/learner-queue.ts';
import { assignGrants } from '../data/grants.ts';
import { KeyVersions } from '../data/versions.ts';
import { Rng } from '../random/rng.ts';
import { createOperations } from '../workload/operation-state.ts';
import { ActionQueue } from './action-queue.ts';
import { EventQueue } from './event-queue.ts';
import { cancellable, read, readYourWrites, RequestPool, strongRead, write } from './request.ts';
import type { DemandProbe, Simulation } from './simulation.ts';
import { Timeouts } from './timeouts.ts';
import type { ComponentState, CallState } from './state.ts';
import { FifoConnectionPool } from './connection-pool.ts';
import { balancerPolicies } from '../../model/setting-values.ts';

/** Retry and hedging budgets start with this many tokens. */
const initialTokens = 10;

/** Builds the initial state of a run: components, instances and calls, without any requests. */
export function createSimulation(
  design: Design,
  rng: Random,
  own: Readonly<Record<string, LearnerCode>>,
  demand?: DemandProbe,
): Simulation {
  const events = new EventQueue();
  const operations = createOperations(design);
  const streams = operations.map(({ traffic }) => traffic);
  const keys = keyCount(streams);
  const components = Object.entries(design.parts).map(([id, config], index) =>
    createComponent(id, config, index, streams, {
      rng: new Rng(rng.fork(id)),
      routingRng: new Rng(rng.fork(`${id} picks`)),
      now: () => events.now,
    }),
  );
  const noop = (): void => undefined;
  const sim: Simulation = {
    events,
    requests: new RequestPool(),
    timeouts: new Timeouts(),
    actions: new ActionQueue(),
    components,
    operations,
    versions: new KeyVersions(streams.some(({ writes }) => writes > 0) ? keys : 0),
    demand,
    observer: undefined,
    onRequestSent: noop,
    onRequestFinished: noop,
    onThinkTimeOver: noop,
    onLateResponse: noop,
    onReconnect: noop,
    onConnectFinished: () => true,
  };
  const unchecked = withoutHealthChecks(design);
  for (const component of components) {
    const { id, config } = component;
    addInstances(sim, component, own[id]);
    config.calls.forEach((call, index) =>
      component.calls.push(createCall(sim, component, call, index, !unchecked.has(id))),
    );
    attachBehaviour(component, own[id], keys);
  }
  assignGrants(sim);
  return sim;
}

function addInstances(
  { events, requests, demand }: Simulation,
  component: ComponentState,
  own?: LearnerCode,
): void {
  const { config, metrics, now, copies } = component;
  const { count, ...capacity } = capacityOf(config);
  const makeQueue = component.isQueue ? own?.queue : undefined;
  const spec: InstanceSpec = {
    events,
    requests,
    metrics,
    ...capacity,
    mbps:
      bandwidthMbps(config.kind === 'queue' ? 1 : capacity.cores) *
      (config.kind === 'queue' ? config.workers : 1),
    copies,
    zones: 'zones' in config ? config.zones : 0,
    errorRate: config.kind === 'external' ? config.errors : 0,
    locksRows: config.kind === 'database',
    learnerQueue: makeQueue && new LearnerQueueAdapter(component, () => makeQueue({ now })),
  };
  for (let index = 0; index < count; index += 1)
    component.instances.push(
      demand?.createInstance(index, spec, component) ?? new QueueingInstance(index, spec),
    );
  updateMembership(component);
}

/** The number of instances and the capacity of each. A queue is one instance, with a core for each worker. */
export function capacityOf(
  config: Component,
): Pick<InstanceSpec, 'cores' | 'slots' | 'maxBacklog'> & { count: number } {
  if (config.kind === 'queue') {
    return { count: 1, cores: config.workers, slots: config.workers, maxBacklog: config.places };
  }
  // Placeholder values: a component without cores never uses them.
  if (!('cores' in config)) return { count: 1, cores: 1, slots: 1, maxBacklog: 0 };
  const { cores, slots, queue: maxBacklog } = config;
  return { count: maxMachineCount(config), cores, slots, maxBacklog };
}

/** The callers that cannot tell which instances are alive: those outside, and the proxies before a balancer. */
function withoutHealthChecks({ parts }: Design): Set<string> {
  const kindOf = (id: string): string => parts[id]?.kind ?? '';
  const ids = new Set(Object.keys(parts).filter((id) => hasRole(kindOf(id), 'client', 'edge')));
  for (const id of ids) {
    for (const { to } of parts[id]?.calls ?? [])
      if (isProxy(kindOf(to)) && kindOf(to) !== 'balancer') ids.add(to);
  }
  return ids;
}

/** `from` must already have its instances. */
function createCall(
  { components, operations, timeouts, demand }: Simulation,
  from: ComponentState,
  call: Call,
  index: number,
  checksHealth: boolean,
): CallState {
  const whole = Math.floor(call.times);
  const { pool, consistency } = call;
  const to = components.find(({ id }) => id === call.to);
  if (!to)
    throw new TypeError(
      `\`${from.id}\` calls \`${call.to}\`, which is not a component: validate the design first`,
    );
  const joinsNext = from.config.calls[index + 1]?.parallel ?? false;
  const fetchesMisses = from.config.calls[index + 1]?.when === 'miss';
  return {
    from,
    to,
    index,
    when: { read, write, always, miss: onMiss, fallback: onFailure }[call.when],
    routed: call.only && Uint8Array.from(operations, ({ traffic }) => Number(isRouted(call, traffic))),
    op: call.as === undefined ? -1 : call.as === 'write' ? write : read,
    flags:
      (call.cancels ? cancellable : 0) |
      (consistency === 'strong' ? strongRead : consistency === 'read-your-writes' ? readYourWrites : 0),
    isPlain:
      call.times === 1 &&
      (call.only ?? call.as ?? call.budget ?? call.hedgeMs ?? pool) === undefined &&
      !(call.cancels || call.coalesce || call.metadataOnly || joinsNext || to.scatters) &&
      consistency === 'eventual',
    times: whole,
    extraChance: call.times - whole,
    fansOut: call.times > 1,
    together: call.together || joinsNext || (call.parallel && index > 0),
    joinsNext,
    size: call.size,
    optional: call.optional,
    idempotent: call.idempotent,
    separate: call.separate,
    metadataOnly: call.metadataOnly,
    timeoutList: timeouts.listFor(call.timeoutMs),
    tries: call.tries,
    backoffMs: call.backoffMs,
    retryTokens: initialTokens,
    retryBudget: call.budget ?? -1,
    hedgeMs: call.hedgeMs ?? -1,
    hedgeTokens: initialTokens,
    hedgeBudget: call.hedgeBudget ?? 1,
    coalesces: call.coalesce,
    arrivals: 0,
    sharedCalls: [],
    pools:
      pool === undefined || demand ? undefined : from.instances.map(() => new FifoConnectionPool(pool, from)),
    policy: balancerPolicies.indexOf(from.config.kind === 'balancer' ? from.config.policy : 'round-robin'),
    learnerBalancer: undefined,
    checksHealth,
    isEgress: (from.isClient || from.config.kind === 'dns') && !hasRole(to.config.kind, 'edge'),
    isCacheAside: to.config.kind === 'cache' && (fetchesMisses || to.config.calls.length === 0),
    fillsCache: call.times <= 1 && fetchesMisses,
    hitGrants: new Int32Array(operations.length),
  };
}
