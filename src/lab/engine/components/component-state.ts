import { hasCores, isProxy } from '../../model/kinds.ts';
import type { Component } from '../../model/components.ts';
import type { AdmissionControl } from './admission-control.ts';
import type { TimeoutList } from '../core/timeouts.ts';
import type { Rng } from '../random/rng.ts';
import type { Instance } from './instance.ts';
import type { CacheStore } from './cache-store.ts';
import { ComponentMetrics } from '../metrics/component-metrics.ts';
import type { ConnectionPool } from '../core/connection-pool.ts';
import { sample, gamma, type QuantileTable } from '../random/gamma.ts';
import { replicaWrite } from '../core/request.ts';

/** A state change of a component, recorded for the timeline. */
export interface LogEntry {
  at: number;
  event: 'opens' | 'closes' | 'promotes' | { threw: string };
}

/** The runtime state of a component. */
export interface ComponentState {
  index: number;
  id: string;
  config: Component;
  calls: CallState[];
  instances: Instance[];
  /** Whether it can saturate. Others, such as a balancer or a CDN, have the same latency at any load. */
  hasCores: boolean;
  isClient: boolean;
  isQueue: boolean;
  /** Forwards requests without using a core. */
  isProxy: boolean;
  /** May respond without a downstream call: from its `store` or, if it has none, with probability `hitRatio`. */
  isCache: boolean;
  hitRatio: number;
  /** Whether writes go to replicas, which receive them after `lagMs`. */
  replicated: boolean;
  lagMs: number;
  /** Mean service time, indexed by operation: read, write, replica write, connect. */
  serviceMs: readonly [number, number, number, number];
  /** Undefined if service times are constant. */
  distribution: QuantileTable | undefined;
  /** The share of requests whose mean service time is `rareMs`. */
  rareShare: number;
  rareMs: number;
  /** The share of requests with no service time, such as cached DNS lookups. */
  freeShare: number;
  rng: Rng;
  /** A separate stream for load balancing, so that every policy sees the same requests. */
  routingRng: Rng;
  /** The simulation clock, in ms. */
  now: () => number;
  metrics: ComponentMetrics;
  /** The number of crashed instances. */
  downCount: number;
  errorRate: number;
  partitioned: boolean;
  /** The round-robin position. */
  cursor: number;
  /**
   * 0 if any instance can serve any key. Otherwise `shardOf` maps a key to its shard or node, or to -1 on an
   * error.
   */
  shards: number;
  shardOf: (key: number) => number;
  /** Per shard: the offset of its primary among the shard's instances. */
  primary: Int32Array;
  store: CacheStore | undefined;
  /** Set for rate limiters and circuit breakers. */
  admission: AdmissionControl | undefined;
  /** The first error that the learner's code threw. */
  threw: string | undefined;
  log: LogEntry[];
}

/** The values of `CallState.when` that are not operations. */
export const always = -1;
export const onMiss = -2;

/** The runtime state of a call, an edge of the design. */
export interface CallState {
  from: ComponentState;
  to: ComponentState;
  /** `read`, `write`, `always` or `onMiss`. Numbers compare faster than strings. */
  when: number;
  /** The operation to request, or -1 to inherit the caller's. */
  op: number;
  /** The call is made `times` times, and once more with probability `extraChance`. */
  times: number;
  extraChance: number;
  together: boolean;
  size: number;
  timeoutList: TimeoutList;
  tries: number;
  backoffMs: number;
  /** A token bucket for retries. Each first attempt adds `retryBudget` tokens; -1 means unlimited retries. */
  retryTokens: number;
  retryBudget: number;
  /** One pool per instance of the caller, if connections are limited. */
  pools: ConnectionPool[] | undefined;
  /** The index of the caller's load-balancing policy in `policies`. */
  policy: number;
  /** Whether this is a cache lookup whose misses the next call fetches and stores. */
  fillsCache: boolean;
}

/** Creates the state that follows from a component's own settings. Instances and calls are added later. */
export function createComponent(
  id: string,
  config: Component,
  index: number,
  { rng, routingRng, now }: Pick<ComponentState, 'rng' | 'routingRng' | 'now'>,
): ComponentState {
  const { kind } = config;
  return {
    index,
    id,
    config,
    calls: [],
    instances: [],
    hasCores: hasCores(kind),
    isClient: kind === 'clients',
    isQueue: kind === 'queue',
    isProxy: isProxy(kind),
    isCache: kind === 'cache' || kind === 'cdn',
    hitRatio: kind === 'cdn' ? config.hitRatio : 0,
    replicated: kind === 'database' && config.replicas > 0,
    lagMs: kind === 'database' ? config.lagMs : 0,
    serviceMs: meanServiceMs(config),
    distribution: 'spread' in config && config.spread > 0 ? gamma(config.spread) : undefined,
    rareShare: kind === 'service' ? config.rare : 0,
    rareMs: kind === 'service' ? config.rareMs : 0,
    freeShare: kind === 'dns' ? config.hitRatio : 0,
    rng,
    routingRng,
    now,
    metrics: new ComponentMetrics(),
    downCount: 0,
    errorRate: kind === 'external' ? config.errors : 0,
    partitioned: false,
    cursor: 0,
    shards: kind === 'database' ? config.shards : kind === 'cache' ? config.nodes : 0,
    shardOf: () => 0,
    primary: new Int32Array(kind === 'database' ? config.shards : kind === 'cache' ? config.nodes : 0),
    store: undefined,
    admission: undefined,
    threw: undefined,
    log: [],
  };
}

function meanServiceMs(config: Component): ComponentState['serviceMs'] {
  if (config.kind === 'database') return [config.readMs, config.writeMs, config.writeMs * config.applying, 0];
  const ms = 'ms' in config ? config.ms : 0;
  return [ms, ms, ms, config.kind === 'service' ? config.connectMs : 0];
}

export function sampleServiceMs(
  { serviceMs, distribution, rareShare, rareMs, rng }: ComponentState,
  op: number,
): number {
  const mean =
    rareShare > 0 && op < replicaWrite && rng.chance(rareShare) ? rareMs : (serviceMs[op] as number);
  return distribution ? mean * sample(distribution, rng.uint32()) : mean;
}
