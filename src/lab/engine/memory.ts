import type { MemoryOptions, OwnPart } from '../model/own.ts';

/** What the nodes of a cache hold. Each key has its node, so `node` only says whose room is taken. */
export interface Memory {
  /** Whether the key is there; it is then the most recently used. */
  has: (node: number, key: number) => boolean;
  put: (node: number, key: number) => void;
  drop: (node: number, key: number) => void;
  /** A node that was down comes back empty. */
  clear: (node: number) => void;
}

/** The learner’s own memories, one to a node. */
export function ownMemory(
  make: NonNullable<OwnPart['memory']>,
  nodes: number,
  options: MemoryOptions,
): Memory {
  const memories = Array.from({ length: nodes }, () => make(options));
  const of = (node: number) => memories[node] as (typeof memories)[number];
  return {
    has: (node, key) => of(node).get(key) !== undefined,
    put: (node, key) => {
      of(node).set(key, true);
    },
    drop: (node, key) => {
      of(node).delete(key);
    },
    clear: (node) => {
      memories[node] = make(options);
    },
  };
}

/**
 * The least recently used key goes first: one circle of keys for each node, linked in two arrays. Behind the last key, each
 * node has a link of its own, after which the most recent key comes, and before which the oldest.
 */
export class LruMemory implements Memory {
  readonly #keys: number;
  readonly #options: MemoryOptions;
  readonly #next: Int32Array;
  readonly #before: Int32Array;
  readonly #size: Int32Array;
  /** When each entry ends, if entries end. */
  readonly #ends: Float64Array | undefined;

  constructor(keys: number, nodes: number, options: MemoryOptions) {
    this.#keys = keys;
    this.#options = options;
    this.#next = new Int32Array(keys + nodes).fill(-1);
    this.#before = new Int32Array(keys + nodes).fill(-1);
    this.#size = new Int32Array(nodes);
    this.#ends = options.ttlMs === undefined ? undefined : new Float64Array(keys);
    for (let node = 0; node < nodes; node += 1) this.#close(keys + node);
  }

  has(node: number, key: number): boolean {
    if ((this.#next[key] as number) < 0) return false;
    if (this.#ends && (this.#ends[key] as number) <= this.#options.now()) {
      this.drop(node, key);
      return false;
    }
    this.#unlink(key);
    this.#link(node, key);
    return true;
  }

  put(node: number, key: number): void {
    if ((this.#next[key] as number) >= 0) this.#unlink(key);
    else if (this.#size[node] === this.#options.capacity) {
      const oldest = this.#before[this.#keys + node] as number;
      this.#unlink(oldest);
      this.#next[oldest] = -1;
    } else (this.#size[node] as number)++;
    this.#link(node, key);
    if (this.#ends) this.#ends[key] = this.#options.now() + (this.#options.ttlMs ?? 0);
  }

  drop(node: number, key: number): void {
    if ((this.#next[key] as number) < 0) return;
    this.#unlink(key);
    this.#next[key] = -1;
    (this.#size[node] as number)--;
  }

  clear(node: number): void {
    const end = this.#keys + node;
    for (let key = this.#next[end] as number; key !== end;) {
      const next = this.#next[key] as number;
      this.#next[key] = -1;
      key = next;
    }
    this.#close(end);
    this.#size[node] = 0;
  }

  #close(end: number): void {
    this.#next[end] = end;
    this.#before[end] = end;
  }

  #link(node: number, key: number): void {
    const end = this.#keys + node;
    const first = this.#next[end] as number;
    this.#next[key] = first;
    this.#before[key] = end;
    this.#before[first] = key;
    this.#next[end] = key;
  }

  #unlink(key: number): void {
    const [next, before] = [this.#next[key] as number, this.#before[key] as number];
    this.#next[before] = next;
    this.#before[next] = before;
  }
}
