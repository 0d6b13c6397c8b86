import { runBatch } from './jobs';
import { readPage } from './page';
import { commitWithJobs, runOldestJob, type Job } from './queue';
import { keys, lists, memberEntry, readCounter, sortKeyOf } from './schema';
import type { Entry, Feed, FeedOptions, Post } from './types';

/** One stateless server of a news feed. All state is in the store. */
export function createFeed({ store, now, famous: celebrityThreshold = Infinity }: FeedOptions): Feed {
  const isCelebrity = (followers: number): boolean => followers >= celebrityThreshold;

  async function publish(author: string, text: string): Promise<number> {
    const id = (await readCounter(store, keys.lastPostId)) + 1;
    const post: Post = { id, author, text, time: now() };
    const sortKey = sortKeyOf(post);
    const entries: Entry[] = [
      [keys.lastPostId, id],
      [keys.post(id), post],
      [lists.outbox(author) + sortKey, id],
    ];
    // A celebrity's post is not fanned out: pages read it from the outbox.
    if (isCelebrity(await readCounter(store, keys.followerCount(author)))) await store.put(entries);
    else await commitWithJobs(store, entries, [{ kind: 'fan-out', author, sortKey, id }]);
    return id;
  }

  async function setFollows(user: string, author: string, follows: boolean): Promise<void> {
    const [wasFollowing = false] = await store.get([keys.follows(user, author)]);
    if (wasFollowing === follows) return;
    // Once the commit below has succeeded, a retry returns early. So this idempotent write must come before it.
    if (follows) await store.put([memberEntry(lists.followers(author), user)]);
    else await store.delete([lists.followers(author) + user]);

    const before = await readCounter(store, keys.followerCount(author));
    const count = before + (follows ? 1 : -1);
    const jobs: Job[] = [{ kind: 'reconcile', user, author }];
    if (isCelebrity(before) !== isCelebrity(count)) jobs.push({ kind: 'reconcile-all', author });
    const changes: Entry[] = [
      [keys.follows(user, author), follows],
      [keys.followerCount(author), count],
    ];
    await commitWithJobs(store, changes, jobs);
  }

  return {
    post: publish,
    follow: (user, author) => setFollows(user, author, true),
    unfollow: (user, author) => setFollows(user, author, false),
    // The outbox entry stays, so that the clean-up after an unfollow can find the inbox entries.
    remove: (id) => store.delete([keys.post(id)]),
    mute: (user, author) => store.put([[keys.mutes(user, author), true]]),
    unmute: (user, author) => store.delete([keys.mutes(user, author)]),
    page: (user, options) => readPage(store, user, options),
    work: () => runOldestJob(store, (job) => runBatch(store, celebrityThreshold, job)),
  };
}
