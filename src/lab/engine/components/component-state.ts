import { appliesWrites, hasCores, isPassedThrough, isProxy } from '../../model/kinds.ts';
import type { Component } from '../../model/components.ts';
import type { Traffic } from '../../model/traffic.ts';
import { NumberTable } from '../data/versions.ts';
import { ComponentMetrics } from '../metrics/component-metrics.ts';
import { sample, gamma } from '../random/gamma.ts';
import { replicaWrite } from '../core/request.ts';
import type { ComponentState } from '../core/state.ts';

/** Creates the state that follows from a component's own settings. Instances and calls are added later. */
export function createComponent(
  id: string,
  config: Component,
  index: number,
  streams: readonly Traffic[],
  { rng, routingRng, now }: Pick<ComponentState, 'rng' | 'routingRng' | 'now'>,
): ComponentState {
  const { kind } = config;
  const shards = kind === 'database' ? config.shards : kind === 'cache' ? config.nodes : 0;
  const copies = kind === 'database' ? 1 + config.replicas : 1;
  const hasLocalCache = kind === 'service' && config.localTtlMs !== undefined;
  const work = Float64Array.from(streams, ({ work }) => (Object.hasOwn(work, id) ? (work[id] as number) : 1));
  return {
    index,
    id,
    config,
    calls: [],
    instances: [],
    running: [],
    healthy: [],
    hasCores: hasCores(kind),
    isClient: kind === 'clients',
    isQueue: kind === 'queue',
    isProxy: isProxy(kind),
    isPassedThrough: isPassedThrough(kind),
    isCache: kind === 'cache' || kind === 'cdn' || hasLocalCache,
    cachesResponses: kind === 'cdn' || hasLocalCache || (kind === 'cache' && config.calls.length > 0),
    hasLocalCache,
    writesThrough: kind === 'cache' && config.onWrite === 'write-through',
    isStore: appliesWrites(kind),
    versions: Array.from({ length: copies }, () => new NumberTable()),
    staleFills: new NumberTable(),
    grants: new Int32Array(streams.length * 2),
    work,
    adjustsServiceMs:
      kind === 'object-store' ||
      (kind === 'database' && config.stripes > 1) ||
      work.some((factor) => factor !== 1),
    scatters: kind === 'database' && config.scatter,
    primaryReads: kind === 'database' && config.primaryReads,
    stripes: kind === 'database' && config.stripes > 1 ? config.stripes : 1,
    isSync: kind === 'database' && config.replication === 'sync',
    stalled: [],
    missed: undefined,
    batches: new Map(),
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
    unreliable: kind === 'external' && config.errors > 0,
    cursor: 0,
    shards,
    shardOf: () => 0,
    copies,
    primary: new Int32Array(shards),
    cursors: new Int32Array(shards),
    store: undefined,
    contents: undefined,
    admission: undefined,
    threw: undefined,
    log: [],
  };
}

/** Call after an instance has started, stopped or changed its health. */
export function updateMembership(component: ComponentState): void {
  component.running = component.instances.filter(({ running }) => running);
  component.healthy = component.running.filter(({ healthy }) => healthy);
  component.metrics.running.set(component.running.length, component.now());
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
