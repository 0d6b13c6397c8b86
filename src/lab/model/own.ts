/** Where a cache keeps its entries: what `LruCache` of the kata offers. Keys are numbers, values are `true`. */
export interface Memory {
  get: (key: number) => unknown;
  set: (key: number, value: true) => void;
  delete: (key: number) => unknown;
}
export interface MemoryOptions {
  capacity: number;
  ttlMs?: number;
  /** The clock of the run, in ms. */
  now: () => number;
}

/** Says which shard or node has a key: what `HashRing` of the kata offers. Nodes are called `0`, `1`, … */
export interface Ring {
  add: (node: string) => void;
  get: (key: string) => string | undefined;
}

/** Says whether a request may pass, at a moment of the run in ms. */
export interface Limiter {
  allow: (now: number) => boolean;
}
export interface LimiterOptions {
  perSecond: number;
  burst: number;
}

/** Keeps messages, which are numbers, until a worker takes one; `take` returns undefined if there is none. */
export interface Queue {
  put: (message: number) => void;
  take: () => unknown;
}

/**
 * The learner's own code for a part: each makes what the part needs, anew for every node and every run. A cache
 * takes a `memory` and, with several nodes, a `ring`; a database with shards a `ring`; a rate limiter a `limiter`;
 * a queue a `queue`. What throws fails the request with the cause `own`.
 */
export interface OwnPart {
  memory?: (options: MemoryOptions) => Memory;
  ring?: () => Ring;
  limiter?: (options: LimiterOptions) => Limiter;
  queue?: (options: { now: () => number }) => Queue;
}
