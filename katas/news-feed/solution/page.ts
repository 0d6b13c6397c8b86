import { keys, lists, readList, sortKeyOf } from './schema';
import type { Page, PageOptions, Post, Store } from './types';

const DEFAULT_PAGE_SIZE = 20;
const MAX_PAGE_SIZE = 100;

/** An entry of an inbox or outbox. Its post may have been removed or hidden since. */
type Candidate = [sortKey: string, id: number];

/** Merges the user's inbox with the outboxes of followed celebrities. The cursor is the last post's sort key. */
export async function readPage(
  store: Store,
  user: string,
  { limit = DEFAULT_PAGE_SIZE, cursor }: PageOptions = {},
): Promise<Page> {
  if (!Number.isInteger(limit) || limit < 1 || limit > MAX_PAGE_SIZE) {
    throw new RangeError(`limit must be an integer from 1 to ${MAX_PAGE_SIZE}, not ${limit}`);
  }
  // One extra post shows whether there is another page.
  const found = await findPosts(store, user, limit + 1, cursor);
  const posts = found.slice(0, limit);
  return found.length > limit ? { posts, cursor: sortKeyOf(posts.at(-1) as Post) } : { posts };
}

/** Reads from the sort key `after` until it has at least `count` visible posts, or the feed ends. */
async function findPosts(store: Store, user: string, count: number, after?: string): Promise<Post[]> {
  const celebrities = await readList(store, lists.celebrities(user), Infinity);
  const sources = [lists.inbox(user), ...celebrities.map(([author]) => lists.outbox(author))];
  const found: Post[] = [];
  do {
    const candidates = await mergeSources(store, sources, count, after);
    found.push(...(await loadVisible(store, user, candidates)));
    after = candidates[count - 1]?.[0];
  } while (after !== undefined && found.length < count);
  return found;
}

/** The next `count` candidates of all sources. Returning more could skip entries that are still unread. */
async function mergeSources(
  store: Store,
  sources: string[],
  count: number,
  after?: string,
): Promise<Candidate[]> {
  const heads = await Promise.all(sources.map((list) => readList<number>(store, list, count, after)));
  // A post from before its author became a celebrity is in two sources, with the same sort key.
  const candidates = [...new Map(heads.flat())];
  return candidates.sort(([a], [b]) => (a < b ? -1 : 1)).slice(0, count);
}

/** Filters on read. The lists may be stale, but the entries for posts, follows and mutes are always current. */
async function loadVisible(store: Store, user: string, candidates: Candidate[]): Promise<Post[]> {
  const stored = await store.get(candidates.map(([, id]) => keys.post(id)));
  const posts = stored.filter((post) => post !== undefined) as Post[];
  const follows = await store.get(posts.map(({ author }) => keys.follows(user, author)));
  const mutes = await store.get(posts.map(({ author }) => keys.mutes(user, author)));
  return posts.filter((_, i) => follows[i] && !mutes[i]);
}
