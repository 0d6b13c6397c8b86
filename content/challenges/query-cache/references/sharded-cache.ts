import type { Answer, Query } from './api';
import type { ApiContext, Handlers } from './design';

const minuteMs = 60_000;
const completeMs = 55 * minuteMs;
const partialMs = 1_000;
/** A removal must outlive every answer that contains its URL. */
const removalMs = 65 * minuteMs;
const reloadMs = 1_000;

/** The lookups that this instance has under way, by key. */
const lookups = new Map<string, Promise<Answer>>();
let removals: { urls: Promise<Set<string>>; expiresAt: number } | undefined;

function normalise(query: string): string {
  return query.toLowerCase().trim().replace(/ +/g, ' ');
}

/** A cache that fails counts as a miss. */
async function lookUp(key: string, query: Query, { cache, index }: ApiContext): Promise<Answer> {
  const cached: Answer | undefined = await cache.get(key).catch(() => undefined);
  if (cached) return cached;
  const answer = await index.search(query);
  const ttlMs = answer.complete ? completeMs : partialMs;
  await cache.set(key, answer, { ttlMs }).catch(() => undefined);
  return answer;
}

async function loadRemovals({ db }: ApiContext): Promise<Set<string>> {
  const rows = await db.removals.query({});
  return new Set(rows.map(({ url }) => url));
}

/** If the list cannot be loaded, searches fail until the next attempt, instead of showing a removed page. */
function removedUrls(context: ApiContext): Promise<Set<string>> {
  if (!removals || removals.expiresAt <= Date.now()) {
    removals = { urls: loadRemovals(context), expiresAt: Date.now() + reloadMs };
  }
  return removals.urls;
}

export default {
  async search({ query, page }, context) {
    const key = `${page}:${normalise(query)}`;
    const lookup =
      lookups.get(key) ?? lookUp(key, { query, page }, context).finally(() => lookups.delete(key));
    lookups.set(key, lookup);
    const { results, complete } = await lookup;
    const removed = await removedUrls(context);
    return { results: results.filter(({ url }) => !removed.has(url)), complete };
  },

  async remove({ url }, { db }) {
    await db.removals.put({ url }, { ttlMs: removalMs });
  },
} satisfies Handlers;
