import { encodeFailure } from '../core/failure.ts';
import { cacheMiss, read, sameKey, strongRead, needsOwnWrite } from '../core/request.ts';
import type { Simulation } from '../core/simulation.ts';
import { degraded, versioned } from '../data/obligations.ts';
import { encodeSource, withOrigin } from '../data/stores.ts';
import type { NumberTable } from '../data/versions.ts';
import { onMiss } from './call-state.ts';
import { recordThrow } from './guard.ts';
import { LocalCache } from './local-cache.ts';
import type { Request, ComponentState, CallState } from '../core/state.ts';
import { usableGrants } from '../data/grants.ts';

/**
 * Handles a request at a cache, a CDN or a service with an in-process cache. Returns true if no downstream call
 * is needed: on a hit, or if the lookup threw.
 */
export function answerFromCache(sim: Simulation, request: Request): boolean {
  const { component, call } = request;
  if (request.op !== read) {
    if (!component.cachesResponses) applyWrite(sim, request);
    return false;
  }
  const isHit =
    mayUseCache(request) && (component.hasLocalCache ? lookUpLocal(sim, request) : lookUp(sim, request));
  if (request.failure !== 0) return true;
  if (isHit) {
    component.metrics.hits++;
    return true;
  }
  component.metrics.misses++;
  request.flags |= cacheMiss;
  // Without a call that fetches the value, the entry is stored now.
  if (!call?.fillsCache && !component.cachesResponses)
    put(sim, component, request.instance?.index ?? 0, request.key, -1);
  return false;
}

const mayUseCache = ({ flags, operation }: Request): boolean =>
  (flags & strongRead) === 0 && operation.cacheable;

/** A CDN hits by chance, and then has the version that it fetched last. */
function lookUp({ versions }: Simulation, request: Request): boolean {
  const { component, instance, key, operation } = request;
  const { store } = component;
  try {
    if (!(store ? store.has(instance?.index ?? 0, key) : component.rng.chance(component.hitRatio)))
      return false;
  } catch (error) {
    recordThrow(component, error);
    request.failure = encodeFailure('own', component.index);
    return false;
  }
  const grants = usableGrants(request, (request.call as CallState).hitGrants[operation.index] as number);
  const found =
    (grants & versioned) === 0 ? -1 : (component.versions[0] as NumberTable).get(versions.slotOf(key));
  if (!useEntry(request, found, grants)) return false;
  if (found >= 0 && found < request.version)
    request.foundAt = withOrigin(request.foundAt, component.staleFills.get(versions.slotOf(key)) - 1);
  return true;
}

function lookUpLocal(sim: Simulation, request: Request): boolean {
  const entry = request.instance?.localCache?.get(
    localId(sim, request.key, request.operation.index),
    sim.events.now,
  );
  return (
    entry !== undefined &&
    useEntry(request, request.flags & sameKey ? entry.found : -1, usableGrants(request, entry.served))
  );
}

const localId = ({ operations }: Simulation, key: number, operation: number): number =>
  key * operations.length + operation;

/** Returns false if the entry is older than the user's own write, and the user must see that. */
function useEntry(request: Request, found: number, grants: number): boolean {
  if (found >= 0 && found < request.version && needsOwnWrite(request)) return false;
  request.served |= grants;
  request.found = found;
  request.foundAt = encodeSource(request.component, false);
  return true;
}

/** A write deletes the entry, or replaces it in a write-through cache. A CDN keeps its copy. */
function applyWrite(sim: Simulation, request: Request): void {
  const { component, instance, key } = request;
  if (component.hasLocalCache) {
    for (const { index } of sim.operations) instance?.localCache?.delete(localId(sim, key, index));
  } else if (component.store !== undefined) {
    request.write?.note('cached', component.index);
    const node = instance?.index ?? 0;
    if (!component.writesThrough) invalidate(component, node, key);
    else put(sim, component, node, key, request.write && request.flags & sameKey ? request.version : -1);
  }
}

function invalidate(cache: ComponentState, node: number, key: number): void {
  try {
    cache.store?.delete(node, key);
  } catch (error) {
    recordThrow(cache, error);
  }
}

/** Updates a component that caches what its own calls return, once they have succeeded. */
export function cacheResponse(sim: Simulation, request: Request): void {
  const { component, instance, key, found, served } = request;
  const { config } = component;
  if (request.op !== read) applyWrite(sim, request);
  else if ((request.flags & cacheMiss) === 0 || (served & degraded) !== 0) return;
  else if (config.kind !== 'service') put(sim, component, instance?.index ?? 0, key, found, request.foundAt);
  else if (instance) {
    const entry = { found, served, expiresAt: sim.events.now + (config.localTtlMs ?? 0) };
    (instance.localCache ??= new LocalCache(config.localEntries)).set(
      localId(sim, key, request.operation.index),
      entry,
    );
  }
}

/** Cache-aside: stores what `fetch` has returned in each cache that missed on the way to it. */
export function fillCaches(sim: Simulation, request: Request, fetch: Request): void {
  const { component, key, missedCalls } = request;
  request.missedCalls = 0;
  if ((fetch.served & degraded) !== 0) return;
  for (
    let index = (fetch.call as CallState).index;
    (component.calls[index] as CallState).when <= onMiss;
    index -= 1
  ) {
    if ((missedCalls & (1 << (index - 1))) === 0) continue;
    const cache = (component.calls[index - 1] as CallState).to;
    const node = cache.shardOf(key);
    if (cache.instances[node]?.available) put(sim, cache, node, key, fetch.found, fetch.foundAt);
  }
}

/**
 * A version of -1 is unknown, and taken to be the latest. `origin` is where a read found it. A write-through cache keeps
 * a newer entry, but has no memory of one that has expired or was evicted.
 */
function put(
  { versions }: Simulation,
  cache: ComponentState,
  node: number,
  key: number,
  version: number,
  origin = -1,
): void {
  const slot = versions.slotOf(key);
  const table = cache.versions[0] as NumberTable;
  try {
    const isOlder = cache.writesThrough && version >= 0 && version < table.get(slot);
    if (isOlder && cache.store?.has(node, key)) return;
    cache.store?.put(node, key);
  } catch (error) {
    recordThrow(cache, error);
  }
  if (slot === 0) return;
  table.set(slot, version < 0 ? versions.latest(key) : version);
  const staleFill = origin >= 0 && version >= 0 && version < versions.latest(key) ? origin + 1 : 0;
  if (staleFill !== cache.staleFills.get(slot)) cache.staleFills.set(slot, staleFill);
}
