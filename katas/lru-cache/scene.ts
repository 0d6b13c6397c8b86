import { recordTrace, type Trace } from './figure/trace.ts';
import { LruCache } from './solution/lru-cache.ts';

/** The capacity of the cache and the requests to run. */
export interface Input {
  capacity: number;
  keys: readonly string[];
}

/** Runs the requests on a new `LruCache`. */
export const play = ({ capacity, keys }: Input): Trace =>
  recordTrace(() => new LruCache<string, string>({ capacity }), keys);
