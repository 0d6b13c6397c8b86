import { ascending, descending, endOf } from './keys';
import type { Entry, Feed, FeedOptions, Post } from './types';

type Job = { author: string; after?: string } & (
  { kind: 'fan-out'; key: string; id: number } | { kind: 'reconcile'; user: string } | { kind: 'promote' }
);

/** Each item costs one read and one write, and a call of `work` has a budget of 200. */
const BATCH_SIZE = 80;

/** A post's sort key: keys sort like a feed, newest first. */
const sortKey = ({ time, id }: Post): string => descending(time) + descending(id);

/** One stateless server of a news feed. All state is in the store. */
export function createFeed({ store, now, famous: celebrityThreshold = Infinity }: FeedOptions): Feed {
  /** Up to `limit` entries under `prefix`, starting after `after`. The keys come without the prefix. */
  async function list(prefix: string, limit = Infinity, after = ''): Promise<Entry[]> {
    const entries = await store.range(`${prefix}${after}\0`, endOf(prefix), limit);
    return entries.map(([key, value]) => [key.slice(prefix.length), value]);
  }

  const get = async (key: string): Promise<unknown> => (await store.get([key]))[0];
  const readCounter = async (key: string): Promise<number> => Number((await get(key)) ?? 0);

  async function commitWithJobs(entries: Entry[], jobs: Job[]): Promise<void> {
    let last = await readCounter('last-job');
    const queued = jobs.map((job): Entry => [`jobs/${ascending(++last)}`, job]);
    await store.put([...entries, ...queued, ['last-job', last]]);
  }

  /** Runs one batch of a job, and returns the entries that it scanned. */
  async function runBatch(job: Job): Promise<Entry[]> {
    const { author, after } = job;
    if (job.kind !== 'reconcile') {
      const followers = await list(`followers/${author}/`, BATCH_SIZE, after);
      await store.put(
        followers.map(([user]) =>
          job.kind === 'promote'
            ? [`celebrities/${user}/${author}`, true]
            : [`inbox/${user}/${job.key}`, job.id],
        ),
      );
      return followers;
    }
    const follows = await get(`follows/${job.user}/${author}`);
    if (follows && (await get(`celebrity/${author}`))) {
      await store.put([[`celebrities/${job.user}/${author}`, true]]);
      return [];
    }
    const posts = await list(`outbox/${author}/`, BATCH_SIZE, after);
    const inbox = posts.map(([key, id]): Entry => [`inbox/${job.user}/${key}`, id]);
    if (follows) await store.put(inbox);
    else await store.delete([`celebrities/${job.user}/${author}`, ...inbox.map(([key]) => key)]);
    return posts;
  }

  async function setFollows(user: string, author: string, follows: boolean): Promise<void> {
    if (Boolean(await get(`follows/${user}/${author}`)) === follows) return;
    if (follows) await store.put([[`followers/${author}/${user}`, true]]);
    else await store.delete([`followers/${author}/${user}`]);
    const followers = (await readCounter(`follower-count/${author}`)) + (follows ? 1 : -1);
    const entries: Entry[] = [
      [`follows/${user}/${author}`, follows],
      [`follower-count/${author}`, followers],
    ];
    const jobs: Job[] = [{ kind: 'reconcile', user, author }];
    // A celebrity stays a celebrity.
    if (followers >= celebrityThreshold && !(await get(`celebrity/${author}`))) {
      entries.push([`celebrity/${author}`, true]);
      jobs.push({ kind: 'promote', author });
    }
    await commitWithJobs(entries, jobs);
  }

  async function isVisible(user: string, { author, removed }: Post & { removed?: true }): Promise<boolean> {
    const [follows, mutes] = await store.get([`follows/${user}/${author}`, `mutes/${user}/${author}`]);
    return Boolean(follows) && !mutes && !removed;
  }

  return {
    async page(user, { limit = 20, cursor } = {}) {
      const celebrities = await list(`celebrities/${user}/`);
      const sources = [`inbox/${user}/`, ...celebrities.map(([author]) => `outbox/${author}/`)];
      const found: Post[] = [];
      let after = cursor;
      do {
        const heads = await Promise.all(sources.map((source) => list(source, limit + 1, after)));
        const merged = [...new Map(heads.flat())].sort(([a], [b]) => (a < b ? -1 : 1)).slice(0, limit + 1);
        for (const post of (await store.get(merged.map(([, id]) => `post/${String(id)}`))) as Post[])
          if (await isVisible(user, post)) found.push(post);
        after = merged[limit]?.[0];
      } while (after !== undefined && found.length <= limit);
      return { posts: found.slice(0, limit), cursor: found[limit] && sortKey(found[limit - 1] as Post) };
    },

    async post(author, text) {
      const id = (await readCounter('last-id')) + 1;
      const post: Post = { id, author, text, time: now() };
      const key = sortKey(post);
      const jobs: Job[] = (await get(`celebrity/${author}`)) ? [] : [{ kind: 'fan-out', author, key, id }];
      await commitWithJobs(
        [
          ['last-id', id],
          [`post/${id}`, post],
          [`outbox/${author}/${key}`, id],
        ],
        jobs,
      );
      return id;
    },

    async work() {
      const [oldest] = await list('jobs/', 1);
      if (!oldest) return false;
      const [key, job] = oldest as [string, Job];
      const after = (await runBatch(job))[BATCH_SIZE - 1]?.[0];
      if (after === undefined) await store.delete([`jobs/${key}`]);
      else await store.put([[`jobs/${key}`, { ...job, after }]]);
      return true;
    },

    async remove(id) {
      const post = await get(`post/${id}`);
      if (post) await store.put([[`post/${id}`, { ...post, removed: true }]]);
    },

    follow: (user, author) => setFollows(user, author, true),
    unfollow: (user, author) => setFollows(user, author, false),
    mute: (user, author) => store.put([[`mutes/${user}/${author}`, true]]),
    unmute: (user, author) => store.delete([`mutes/${user}/${author}`]),
  };
}
