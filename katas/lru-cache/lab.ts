import { LruCache } from './solution/lru-cache.ts';

/** The storage of one cache node in the lab. */
export const memory = (options: { capacity: number; ttlMs?: number; now: () => number }) =>
  new LruCache<number, true>(options);
