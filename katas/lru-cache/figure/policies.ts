/** The part of `LruCache` that the figure uses. */
export interface KeyCache {
  get(key: string): string | undefined;
  set(key: string, value: string): unknown;
  /** The cached keys, most recent first if the cache tracks recency. */
  keys(): Iterable<string>;
}

/** Evicts the oldest key, regardless of use. */
export const makeFifo = (capacity: number): KeyCache => makeCache(capacity, () => 0);

/** Evicts a random key. */
export const makeRandom = (capacity: number, random: () => number): KeyCache =>
  makeCache(capacity, (size) => Math.floor(random() * size));

/** `chooseVictim` returns the index of the entry to evict, counted from the oldest. */
function makeCache(capacity: number, chooseVictim: (size: number) => number): KeyCache {
  const entries = new Map<string, string>();
  return {
    get: (key) => entries.get(key),
    set(key, value) {
      if (!entries.has(key) && entries.size === capacity) deleteAt(entries, chooseVictim(entries.size));
      entries.set(key, value);
    },
    keys: () => [...entries.keys()].reverse(),
  };
}

function deleteAt(entries: Map<string, string>, index: number): void {
  const key = [...entries.keys()][index];
  if (key !== undefined) entries.delete(key);
}
