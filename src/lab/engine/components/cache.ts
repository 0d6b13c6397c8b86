import { encodeFailure } from '../core/failure.ts';
import type { CacheStore } from './cache-store.ts';
import type { ComponentState } from './component-state.ts';
import { read, type Request } from '../core/request.ts';
import { guard, recordThrow } from './guard.ts';

/**
 * Looks the key up in a cache or CDN. Returns true if no downstream call is needed: on a hit, or if the lookup
 * threw.
 */
export function answerFromCache(request: Request): boolean {
  const { component } = request;
  const { store } = component;
  if (request.op !== read) {
    invalidate(request);
    return false;
  }
  const found = store === undefined ? component.rng.chance(component.hitRatio) : lookUp(store, request);
  if (found === undefined) {
    request.failure = encodeFailure('own', component.index);
    return true;
  }
  if (found) component.metrics.hits++;
  else component.metrics.misses++;
  return found;
}

/** A write invalidates the cached entry. */
function invalidate({ component, instance, key }: Request): void {
  guard(component, () => component.store?.delete(instance?.index ?? 0, key));
}

function lookUp(store: CacheStore, { component, instance, key, parent, call }: Request): boolean | undefined {
  const node = instance?.index ?? 0;
  try {
    if (store.has(node, key)) return true;
  } catch (error) {
    recordThrow(component, error);
    return undefined;
  }
  if (parent !== undefined) parent.cacheMisses = Math.max(0, parent.cacheMisses) + 1;
  // With a following `miss` call, the entry is stored when that call returns. Otherwise it is stored now.
  if (!call?.fillsCache) put(component, node, key);
  return false;
}

/** Cache-aside: if the call at `callIndex` fetched a value after a cache miss, stores the key in that cache. */
export function fillCache({ component, key }: Request, callIndex: number): void {
  const cacheCall = callIndex > 0 ? component.calls[callIndex - 1] : undefined;
  if (!cacheCall?.fillsCache) return;
  const node = cacheCall.to.shardOf(key);
  if (cacheCall.to.instances[node]?.up) put(cacheCall.to, node, key);
}

function put(cache: ComponentState, node: number, key: number): void {
  try {
    cache.store?.put(node, key);
  } catch (error) {
    recordThrow(cache, error);
  }
}
