import type { Answer, Query } from './api';
import type { ApiContext, Handlers } from './design';

const minuteMs = 60_000;
const answerMs = 55 * minuteMs;
/** A removal must outlive every answer that contains its URL. */
const removalMs = 65 * minuteMs;

/** The lookups that this instance has under way, by key. */
const lookups = new Map<string, Promise<Answer>>();

function normalise(query: string): string {
  return query.toLowerCase().trim().replace(/ +/g, ' ');
}

async function isValid({ results }: Answer, { db }: ApiContext): Promise<boolean> {
  const urls = results.map(({ url }) => url);
  const removed = await db.removals.query({ url: { in: urls } });
  return removed.length === 0;
}

async function lookUp(query: Query, context: ApiContext): Promise<Answer> {
  const { db, index } = context;
  const stored = await db.answers.get(query);
  if (stored && (await isValid(stored.answer, context))) return stored.answer;
  const answer = await index.search(query);
  if (answer.complete) await db.answers.put({ ...query, answer }, { ttlMs: answerMs });
  return answer;
}

export default {
  async search({ query, page }, context) {
    const normalised = { query: normalise(query), page };
    const key = JSON.stringify(normalised);
    const lookup = lookups.get(key) ?? lookUp(normalised, context).finally(() => lookups.delete(key));
    lookups.set(key, lookup);
    return lookup;
  },

  async remove({ url }, { db }) {
    await db.removals.put({ url }, { ttlMs: removalMs });
  },
} satisfies Handlers;
