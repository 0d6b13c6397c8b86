import type { MemoryOptions, OwnPart } from '../../model/own.ts';

/** What the nodes of a cache hold. Each key has its node, so `node` only says whose room is taken. */
export interface CacheStore {
  /** Whether the key is there; it is then the most recently used. */
  has: (node: number, key: number) => boolean;
  put: (node: number, key: number) => void;
  delete: (node: number, key: number) => void;
  /** A node that was down comes back empty. */
  clear: (node: number) => void;
}

/** The learner’s own memories, one to a node. */
export function learnerStore(
  make: NonNullable<OwnPart['memory']>,
  nodes: number,
  options: MemoryOptions,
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
 * The least recently used key goes first: one circle of keys for each node, linked in two arrays. Behind the last key, each
 * node has a link of its own, after which the most recent key comes, and before which the oldest.
 */
export class LruStore implements CacheStore {
  readonly #keys: number;
  readonly #options: MemoryOptions;
  readonly #next: Int32Array;
  readonly #previous: Int32Array;
  readonly #size: Int32Array;
  /** When each entry ends, if entries end. */
  readonly #expiresAt: Float64Array | undefined;

  constructor(keys: number, nodes: number, options: MemoryOptions) {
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
    const [next, previous] = [this.#next[key] as number, this.#previous[key] as number];
    this.#next[previous] = next;
    this.#previous[next] = previous;
  }
}
