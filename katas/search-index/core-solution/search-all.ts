import { byRank, queryWords, type Hit, type Stats } from './index-of-texts';

/** An index on another node. */
export interface Shard {
  stats(words: string[]): Promise<Stats>;
  search(query: string, k: number, stats: Stats): Promise<Hit[]>;
}

export interface Answer {
  hits: Hit[];
  /** Whether any shard was left out. */
  partial: boolean;
}

/** Searches all shards, and returns the same hits as one index with all their documents. */
export async function searchAll(
  shards: readonly Shard[],
  query: string,
  k: number,
  late: () => Promise<unknown>,
): Promise<Answer> {
  const gather = async <T>(targets: readonly Shard[], request: (shard: Shard) => Promise<T>) => {
    const responses = new Map<Shard, T>();
    await Promise.race([
      Promise.allSettled(targets.map(async (shard) => responses.set(shard, await request(shard)))),
      late(),
    ]);
    return new Map(responses);
  };
  const statsByShard = await gather(shards, (shard) => shard.stats(queryWords(query)));
  const total: Stats = { docs: 0, length: 0, counts: {} };
  for (const { docs, length, counts } of statsByShard.values()) {
    total.docs += docs;
    total.length += length;
    for (const [word, count] of Object.entries(counts))
      total.counts[word] = (total.counts[word] ?? 0) + count;
  }
  const hitsByShard = await gather([...statsByShard.keys()], (shard) => shard.search(query, k, total));
  return {
    hits: [...hitsByShard.values()].flat().sort(byRank).slice(0, k),
    partial: hitsByShard.size < shards.length,
  };
}
