import { commitWithJobs, type Job } from './queue';
import { keys, lists, memberEntry, readCounter, readList } from './schema';
import type { Store } from './types';

type JobOf<Kind> = Job & { kind: Kind };
/** The key after which a job resumes, or undefined if the job is done. */
type Checkpoint = string | undefined;

/** Each item costs one read and one write, and a call of `work` has a budget of 200. */
const BATCH_SIZE = 80;

/** The last key of a full batch. A shorter batch has reached the end of its list. */
const checkpointAfter = (batch: [string, unknown][]): Checkpoint => batch[BATCH_SIZE - 1]?.[0];

/** Runs one batch of a job. A batch is idempotent, because it runs again after a failure. */
export function runBatch(store: Store, celebrityThreshold: number, job: Job): Promise<Checkpoint> {
  switch (job.kind) {
    case 'fan-out':
      return fanOut(store, job);
    case 'reconcile':
      return reconcile(store, celebrityThreshold, job);
    case 'reconcile-all':
      return reconcileAll(store, job);
  }
}

/** Fan-out on write: adds a post to the inbox of each of its author's followers. */
async function fanOut(store: Store, { author, sortKey, id, after }: JobOf<'fan-out'>): Promise<Checkpoint> {
  const followers = await readList(store, lists.followers(author), BATCH_SIZE, after);
  await store.put(followers.map(([user]) => [lists.inbox(user) + sortKey, id]));
  return checkpointAfter(followers);
}

/**
 * Brings a user's lists up to date for one author. A followed celebrity is listed for fan-out on read. Any other
 * followed author's posts are backfilled into the inbox, and an unfollowed author's posts are deleted from it.
 * A change between two batches is safe, because it queues another job that starts from the beginning.
 */
async function reconcile(
  store: Store,
  celebrityThreshold: number,
  { user, author, after }: JobOf<'reconcile'>,
): Promise<Checkpoint> {
  const [follows] = await store.get([keys.follows(user, author)]);
  if (follows && (await readCounter(store, keys.followerCount(author))) >= celebrityThreshold) {
    await store.put([memberEntry(lists.celebrities(user), author)]);
    return undefined;
  }
  const posts = await readList(store, lists.outbox(author), BATCH_SIZE, after);
  if (follows) await store.put(posts.map(([sortKey, id]) => [lists.inbox(user) + sortKey, id]));
  else await store.delete(posts.map(([sortKey]) => lists.inbox(user) + sortKey));
  // Pages read the outbox until the backfill is complete, so that no post is missing in between.
  if (posts.length < BATCH_SIZE) await store.delete([lists.celebrities(user) + author]);
  return checkpointAfter(posts);
}

/** Queues a job for each follower of an author who has crossed the celebrity threshold. */
async function reconcileAll(store: Store, { author, after }: Job): Promise<Checkpoint> {
  const followers = await readList(store, lists.followers(author), BATCH_SIZE, after);
  const jobs = followers.map(([user]): Job => ({ kind: 'reconcile', user, author }));
  await commitWithJobs(store, [], jobs);
  return checkpointAfter(followers);
}
