import type { Part } from '../../model/parts.ts';
import type { AdmissionControl } from './admission-control.ts';
import type { TimeoutList } from '../core/timeouts.ts';
import type { Rng } from '../random/rng.ts';
import type { Instance } from './instance.ts';
import type { CacheStore } from './cache-store.ts';
import { ComponentMetrics } from '../metrics/component-metrics.ts';
import type { ConnectionPool } from '../core/connection-pool.ts';
import { sample, gamma, type QuantileTable } from '../random/gamma.ts';
import { replicaWrite } from '../core/request.ts';

/** Something that a part did by itself, to be told later. */
export interface LogEntry {
  at: number;
  event: 'opens' | 'closes' | 'promotes' | { threw: string };
}

/** A part of the design as the engine sees it. */
export interface ComponentState {
  index: number;
  id: string;
  config: Part;
  calls: CallState[];
  instances: Instance[];
  /** Has cores that can all be at work. Others are as quick as they are, however much is asked: a balancer, the CDN. */
  hasCores: boolean;
  /** Stands for people who ask, or for a queue. */
  isClient: boolean;
  isQueue: boolean;
  /** Passes requests on, and needs no core for it. */
  isProxy: boolean;
  /** May have the answer itself: in its memory, or else with the chance `hits`. */
  isCache: boolean;
  hitRatio: number;
  /** Writes go to replicas, which get them after so many ms. */
  replicated: boolean;
  lagMs: number;
  /** Work in ms for a read, a write, a write that is repeated and a new connection. */
  serviceMs: readonly [number, number, number, number];
  /** Missing if all work is alike. */
  distribution: QuantileTable | undefined;
  /** The share of requests that take `rareMs`, whatever the others take. */
  rareShare: number;
  rareMs: number;
  /** The share of requests that cost nothing. */
  freeShare: number;
  /** Its own stream of random bits. */
  rng: Rng;
  /** Another one for the choice of a machine: whatever the policy, requests are the same. */
  routingRng: Rng;
  /** The time of the run, in ms. */
  now: () => number;
  metrics: ComponentMetrics;
  /** Machines that are down. */
  downCount: number;
  /** The share of its answers that are errors, and whether answers are lost. */
  errorRate: number;
  partitioned: boolean;
  /** The next machine in turn. */
  cursor: number;
  /** 0: any machine will do. Otherwise each key has its shard or node, which `shardOf` tells, or -1 if it cannot. */
  shards: number;
  shardOf: (key: number) => number;
  /** By shard, which of its machines takes the writes. */
  primary: Int32Array;
  /** What a cache holds. */
  store: CacheStore | undefined;
  /** What a rate limiter or a circuit breaker lets through. */
  admission: AdmissionControl | undefined;
  /** What the learner’s code threw first. */
  threw: string | undefined;
  log: LogEntry[];
}

/** Values of `when` that are no `op`. */
export const always = -1;
export const onMiss = -2;

/** A call of the design as the engine sees it. */
export interface CallState {
  from: ComponentState;
  to: ComponentState;
  /** Made for reads or for writes alone (as `op`), always, or for what was missed: numbers are quicker to compare than text. */
  when: number;
  /** What is asked for, or -1: the same as the caller was asked for. */
  op: number;
  /** How often: `times` for certain, and once more with the chance `more`. */
  times: number;
  extraChance: number;
  together: boolean;
  size: number;
  /** The list of its time limits. */
  timeoutList: TimeoutList;
  tries: number;
  backoffMs: number;
  /** Retries that it may still make, and what each call adds to them; -1: as many as it likes. */
  retryTokens: number;
  retryBudget: number;
  /** The connections of each machine of the caller, if they are limited. */
  pools: ConnectionPool[] | undefined;
  /** Place of the caller’s policy in `policies`. */
  policy: number;
  /** To a cache: the call after it fetches what is missing, and then the cache gets it. */
  fillsCache: boolean;
}

/** A part at work, as far as its own settings say; its machines and calls are yet to come. */
export function createComponent(
  id: string,
  config: Part,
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
    hasCores: kind === 'service' || kind === 'cache' || kind === 'database' || kind === 'queue',
    isClient: kind === 'clients',
    isQueue: kind === 'queue',
    isProxy: kind === 'balancer' || kind === 'limiter' || kind === 'breaker',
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

function meanServiceMs(config: Part): ComponentState['serviceMs'] {
  if (config.kind === 'database') return [config.readMs, config.writeMs, config.writeMs * config.applying, 0];
  const ms = 'ms' in config ? config.ms : 0;
  return [ms, ms, ms, config.kind === 'service' ? config.connectMs : 0];
}

/** The work of one request, in ms. */
export function sampleServiceMs(
  { serviceMs, distribution, rareShare, rareMs, rng }: ComponentState,
  op: number,
): number {
  const mean =
    rareShare > 0 && op < replicaWrite && rng.chance(rareShare) ? rareMs : (serviceMs[op] as number);
  return distribution ? mean * sample(distribution, rng.uint32()) : mean;
}
