/** Workloads that show whether a cache keeps something for each key that it was asked for. */
import { virtualClock, type Track } from 'lockstep/kit';
import { LruCache } from './lru-cache';

export const readers = ['get', 'peek', 'has', 'delete'] as const;
export type Lookup = `keys ${'missed' | 'found' | 'found expired'} by ${(typeof readers)[number]}`;

/** One tracked key in ten may stay in memory, which is ten times the capacity. */
export const LOOKUPS = 400;
const capacity = 4;

/** Each method and outcome gets its own cache, so that no other call can clean up after it. Returns the caches. */
export const lookUpKeys = (track: Track<Lookup>, ttlMs?: number): unknown[] =>
  readers.flatMap((method) => {
    const { now, advance } = virtualClock(0);
    const create = () => new LruCache<object, number>({ capacity, now, ...(ttlMs && { ttlMs }) });
    const [missing, finding, expiring] = [create(), create(), create()];
    missing.set({}, 0);
    for (let i = 0; i < LOOKUPS; i++) {
      missing[method](track(`keys missed by ${method}`, {}));
      const key = track(`keys found by ${method}`, {});
      finding.set(key, i);
      finding[method](key);
    }
    for (let i = 0; ttlMs && i < LOOKUPS; i++) {
      const key = track(`keys found expired by ${method}`, {});
      expiring.set(key, i);
      advance(ttlMs);
      expiring[method](key);
    }
    return [missing, finding, expiring];
  });
