export class LruCache<K, V> {
  /** In order of use, least recent first. */
  readonly #entries = new Map<K, { value: V; expiresAt: number }>();
  readonly #loads = new Map<K, Promise<V>>();
  readonly #capacity: number;
  readonly #ttlMs: number;
  readonly #now: () => number;

  constructor(options: LruCacheOptions<K, V>) {
    this.#capacity = options.capacity;
    this.#ttlMs = options.ttlMs ?? Infinity;
    this.#now = options.now ?? Date.now;
  }

  set(key: K, value: V): void {
    this.delete(key);
    this.#entries.set(key, { value, expiresAt: this.#now() + this.#ttlMs });
    if (this.#entries.size <= this.#capacity) return;
    const oldest = this.#entries.keys().next().value;
    if (oldest !== undefined) this.#entries.delete(oldest);
  }

  get(key: K): V | undefined {
    const entry = this.#entries.get(key);
    if (!entry || !this.has(key)) return undefined;
    this.#entries.delete(key);
    this.#entries.set(key, entry);
    return entry.value;
  }

  peek(key: K): V | undefined {
    return this.has(key) ? this.#entries.get(key)?.value : undefined;
  }

  has(key: K): boolean {
    const entry = this.#entries.get(key);
    return entry !== undefined && this.#now() < entry.expiresAt;
  }

  delete(key: K): boolean {
    const wasLoading = this.#loads.delete(key);
    return this.#entries.delete(key) || wasLoading;
  }

  clear(): void {
    this.#loads.clear();
    this.#entries.clear();
  }

  get size(): number {
    return this.#entries.size;
  }

  keys(): K[] {
    return [...this.#entries.keys()].reverse();
  }

  async getOrLoad(key: K, loader: (key: K) => Promise<V>): Promise<V> {
    const cached = this.get(key);
    if (cached !== undefined) return cached;
    const running = this.#loads.get(key);
    if (running) return running;
    const load = loader(key);
    this.#loads.set(key, load);
    try {
      const value = await load;
      if (this.#loads.get(key) === load) this.set(key, value);
      return value;
    } finally {
      if (this.#loads.get(key) === load) this.#loads.delete(key);
    }
  }
}

export interface LruCacheOptions<K, V> {
  capacity: number;
  ttlMs?: number;
  now?: () => number;
  onEvict?: (key: K, value: V, reason: EvictReason) => void;
  refreshAheadMs?: number;
}

export type EvictReason = 'capacity' | 'expired';
