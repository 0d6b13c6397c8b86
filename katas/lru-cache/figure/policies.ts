/** What the figure asks of a cache; an `LruCache` has it, and more. */
export interface KeyCache {
  get(key: string): string | undefined;
  set(key: string, value: string): unknown;
  /** The keys it holds, the most recent first where it keeps such an order. */
  keys(): Iterable<string>;
}

/** Makes a cache of `capacity` entries that evicts the key that came in first, however often it was asked for since. */
export const makeFifo = (capacity: number): KeyCache => makeCache(capacity, () => 0);

/** Makes a cache of `capacity` entries that evicts any key, by the throw of `random`. */
export const makeRandom = (capacity: number, random: () => number): KeyCache =>
  makeCache(capacity, (size) => Math.floor(random() * size));

/** A cache that gives up the entry at the place that `choose` names, counted from the oldest. */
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
