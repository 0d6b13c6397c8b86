import type { LearnerCacheOptions, LearnerCode } from '../../model/learner-code.ts';

/**
 * The entries of all nodes of a cache. A key always maps to the same node, so `node` only selects whose capacity
 * it uses.
 */
export interface CacheStore {
  /** A hit also marks the key as most recently used. */
  has: (node: number, key: number) => boolean;
  put: (node: number, key: number) => void;
  delete: (node: number, key: number) => void;
  /** Empties a node that has crashed. */
  clear: (node: number) => void;
}

/** One instance of the learner's cache per node. */
export function learnerStore(
  make: NonNullable<LearnerCode['memory']>,
  nodes: number,
  options: LearnerCacheOptions,
): CacheStore {
  const stores = Array.from({ length: nodes }, () => make(options));
  const storeOf = (node: number) => stores[node] as (typeof stores)[number];
  return {
    has: (node, key) => storeOf(node).get(key) !== undefined,
    put: (node, key) => {
      storeOf(node).set(key, true);
    },
    delete: (node, key) => {
      storeOf(node).delete(key);
    },
    clear: (node) => {
      stores[node] = make(options);
    },
  };
}

/**
 * LRU eviction with one circular doubly linked list per node, stored in two arrays indexed by key. Each node has
 * a sentinel at `keys + node`: its successor is the most recently used key, and its predecessor the least.
 */
export class LruStore implements CacheStore {
  readonly #keys: number;
  readonly #options: LearnerCacheOptions;
  readonly #next: Int32Array;
  readonly #previous: Int32Array;
  readonly #size: Int32Array;
  /** Undefined if entries have no TTL. */
  readonly #expiresAt: Float64Array | undefined;

  constructor(keys: number, nodes: number, options: LearnerCacheOptions) {
    this.#keys = keys;
    this.#options = options;
    this.#next = new Int32Array(keys + nodes).fill(-1);
    this.#previous = new Int32Array(keys + nodes).fill(-1);
    this.#size = new Int32Array(nodes);
    this.#expiresAt = options.ttlMs === undefined ? undefined : new Float64Array(keys);
    for (let node = 0; node < nodes; node += 1) this.#resetList(keys + node);
  }

  has(node: number, key: number): boolean {
    if ((this.#next[key] as number) < 0) return false;
    if (this.#expiresAt && (this.#expiresAt[key] as number) <= this.#options.now()) {
      this.delete(node, key);
      return false;
    }
    this.#unlink(key);
    this.#link(node, key);
    return true;
  }

  put(node: number, key: number): void {
    if ((this.#next[key] as number) >= 0) this.#unlink(key);
    else if (this.#size[node] === this.#options.capacity) {
      const oldest = this.#previous[this.#keys + node] as number;
      this.#unlink(oldest);
      this.#next[oldest] = -1;
    } else (this.#size[node] as number)++;
    this.#link(node, key);
    if (this.#expiresAt) this.#expiresAt[key] = this.#options.now() + (this.#options.ttlMs ?? 0);
  }

  delete(node: number, key: number): void {
    if ((this.#next[key] as number) < 0) return;
    this.#unlink(key);
    this.#next[key] = -1;
    (this.#size[node] as number)--;
  }

  clear(node: number): void {
    const sentinel = this.#keys + node;
    for (let key = this.#next[sentinel] as number; key !== sentinel;) {
      const next = this.#next[key] as number;
      this.#next[key] = -1;
      key = next;
    }
    this.#resetList(sentinel);
    this.#size[node] = 0;
  }

  #resetList(sentinel: number): void {
    this.#next[sentinel] = sentinel;
    this.#previous[sentinel] = sentinel;
  }

  #link(node: number, key: number): void {
    const sentinel = this.#keys + node;
    const first = this.#next[sentinel] as number;
    this.#next[key] = first;
    this.#previous[key] = sentinel;
    this.#previous[first] = key;
    this.#next[sentinel] = key;
  }

  #unlink(key: number): void {
    const next = this.#next[key] as number;
    const previous = this.#previous[key] as number;
    this.#next[previous] = next;
    this.#previous[next] = previous;
  }
}
