import { recordTrace, type Trace } from './figure/trace.ts';
import { LruCache } from './solution/lru-cache.ts';

/** A cache of `capacity` entries, and the keys that it is asked for. */
export interface Input {
  capacity: number;
  keys: readonly string[];
}

/** Asks a new `LruCache` for each key in turn. */
export const play = ({ capacity, keys }: Input): Trace =>
  recordTrace(() => new LruCache<string, string>({ capacity }), keys);
