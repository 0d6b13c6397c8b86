import { descending, endOf } from './keys';
import type { Entry, Post, Store } from './types';

/** The keys of single entries. */
export const keys = {
  lastPostId: 'last-post-id',
  lastJobSequence: 'last-job-sequence',
  /** The post itself: the only entry that has its text. */
  post: (id: number): string => `post/${id}`,
  /** How many followers the author has. */
  followerCount: (author: string): string => `follower-count/${author}`,
  follows: (user: string, author: string): string => `follows/${user}/${author}`,
  mutes: (user: string, author: string): string => `mutes/${user}/${author}`,
};

/** The prefixes of lists. Each ends with a slash, or a scan for `ann` would include `anna`. */
export const lists = {
  /** Sort key → ID, for every post that the author has written. */
  outbox: (author: string): string => `outbox/${author}/`,
  /** Sort key → ID, for the posts that were fanned out to the user. */
  inbox: (user: string): string => `inbox/${user}/`,
  /** The names of the author's followers. */
  followers: (author: string): string => `followers/${author}/`,
  /** The names of the celebrities that the user follows. Each page reads their outboxes. */
  celebrities: (user: string): string => `celebrities/${user}/`,
  /** Sequence number → job, oldest first. */
  jobs: 'jobs/',
};

/** A post's sort key: newest first, with ties broken by ID. It is the same in every list. */
export const sortKeyOf = ({ time, id }: Post): string => descending(time) + descending(id);

/** The entry that adds a name to a list of names. Only its key matters. */
export const memberEntry = (list: string, name: string): Entry => [list + name, null];

/** Up to `limit` items of a list, starting after `after`, with the prefix removed from their keys. */
export async function readList<T>(
  store: Store,
  list: string,
  limit: number,
  after = '',
): Promise<[string, T][]> {
  // `range` includes its start, so start at the smallest key after `after`, which is `after + '\0'`.
  const entries = await store.range(`${list}${after}\0`, endOf(list), limit);
  return entries.map(([key, value]) => [key.slice(list.length), value as T]);
}

/** Reads a counter, which is 0 if it was never written. */
export async function readCounter(store: Store, key: string): Promise<number> {
  const [value = 0] = await store.get([key]);
  return value as number;
}
