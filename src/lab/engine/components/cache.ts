import { encodeFailure } from '../core/failure.ts';
import type { CacheStore } from './cache-store.ts';
import type { ComponentState } from './component-state.ts';
import { read, type Request } from '../core/request.ts';

/** Runs the learner’s code, or ours in its place; undefined if it throws, which is noted. */
export function guard<T>(component: ComponentState, action: () => T): T | undefined {
  try {
    return action();
  } catch (error) {
    recordThrow(component, error);
    return undefined;
  }
}

function recordThrow(component: ComponentState, error: unknown): void {
  if (component.threw !== undefined) return;
  component.threw = describeError(error);
  component.log.push({ at: component.now(), event: { threw: component.threw } });
}

/** What is thrown may be anything, also what cannot be turned into text. */
function describeError(error: unknown): string {
  try {
    return error instanceof Error ? `${error.name}: ${error.message}` : String(error);
  } catch {
    return 'something that has no text';
  }
}

/** Whether a visit can be answered without asking on: a cache or a CDN has what it wants, or has failed. */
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

/** What is written is no longer what the cache remembers. */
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
  // Whoever fetches it later fills the cache then; otherwise it is as if it were there from now on.
  if (!call?.fillsCache) put(component, node, key);
  return false;
}

/** A visit has made the call with this index. If that fetched what a cache did not have, the cache gets it. */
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
