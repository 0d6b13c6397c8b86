import type { Workload } from 'lockstep/lab';
import type { Api } from './api.ts';
import { crowdStories } from './workload/crowd-stories.ts';
import { ordinaryStories } from './workload/stories.ts';
import { createUsers, fanCount, maxAuthorsPerFollow, times } from './workload/users.ts';

/** The first accounts are the readers. Only inactive users follow the strangers, who write the last initial posts. */
const large = { accounts: 1_000, readers: 250, followed: 200, posts: 150, strangers: 1_000 };
const small = { accounts: 40, readers: 40, followed: 6, posts: 60, strangers: 0 };

const names = 'ada ben cho dev eva finn gwen hugo ines jun kofi lena mia nina omar pia'.split(' ');

const workload: Workload<Api> = (world) => {
  const { random, scenario } = world;
  const size = scenario === 'normal' ? large : small;
  const newAccount = (): string => `${random.pick(names)}_${random.uint32().toString(36)}`;
  const accounts = times(world.isSearch ? 0 : size.accounts, newAccount);
  const readers = accounts.slice(0, size.readers);
  const popular = accounts.slice(0, size.accounts / 100);
  const strangers = times(size.strangers, newAccount);
  const celebrities = scenario === 'celebrities' ? accounts.slice(0, 6) : [];
  const fans = scenario === 'celebrities' ? times(fanCount, newAccount) : [];
  const users = createUsers(world, readers);
  const { maxDelayMs, follows, follow, publish, readTimeline } = users;
  let turn = 0;

  /** The author looks for the post at once, and a follower as soon as it is due. */
  async function publishAndRead(author: string, follower?: string): Promise<void> {
    if (!(await publish(author))) return;
    const followers = readers.filter((user) => follows(user, author));
    await Promise.all([
      readers.includes(author) && readTimeline(author),
      followers.length > 0 &&
        world.sleep(maxDelayMs + 1).then(() => readTimeline(follower ?? random.pick(followers))),
    ]);
  }

  /** Accounts that the user does not follow yet. The popular ones are the most likely. */
  function chooseAuthors(user: string, count: number): string[] {
    const chosen = new Set<string>();
    while (chosen.size < count) {
      const author = random.pick(popular.length > 0 && random.chance(0.1) ? popular : accounts);
      if (author !== user && !follows(user, author)) chosen.add(author);
    }
    return [...chosen];
  }

  return {
    stories: { ...ordinaryStories(world, users), ...crowdStories(world, users) },
    anyOrder: true,
    async setup() {
      for (const user of readers)
        for (let left = size.followed; left > 0; left -= maxAuthorsPerFollow)
          await follow(user, chooseAuthors(user, Math.min(left, maxAuthorsPerFollow)));
      for (let first = 0; first < strangers.length; first += maxAuthorsPerFollow)
        await follow(newAccount(), strangers.slice(first, first + maxAuthorsPerFollow));
      await world.sleep(maxDelayMs);
      for (const author of times(size.posts, () => random.pick(accounts))) await publish(author);
      for (const author of strangers) await publish(author);
      // The celebrities become famous only now, so their first posts were treated like any others.
      for (const fan of fans) await follow(fan, celebrities);
      // Active users have been here before, so a design that caches timelines starts warm.
      for (const user of readers) await world.call('timeline', { user });
    },
    arrivals: {
      async follow() {
        const user = random.pick(readers);
        const [author] = chooseAuthors(user, 1) as [string];
        await follow(user, [author]);
        await world.sleep(maxDelayMs + 1);
        await publishAndRead(author, user);
      },
      async post() {
        const author = random.pick(random.chance(0.1) && popular.length > 0 ? popular : accounts);
        if (scenario === 'normal') return publishAndRead(author);
        if (celebrities.length === 0) {
          await Promise.all([author, author, random.pick(accounts)].map((each) => publishAndRead(each)));
          return;
        }
        const react = async (celebrity: string): Promise<unknown> => {
          await world.sleep(random.int(0, 500));
          return random.chance(0.2) ? publishAndRead(celebrity) : publish(celebrity);
        };
        const posting = [...celebrities, ...times(3, () => random.pick(celebrities))];
        await Promise.all([publishAndRead(author), ...posting.map(react)]);
      },
      // Readers take turns. In a real population, too, few of them return while a cached page is still fresh.
      timeline: () =>
        readTimeline(
          fans.length > 0 && random.chance(0.5)
            ? random.pick(fans)
            : (readers[turn++ % readers.length] as string),
        ),
    },
    // Long enough for the last follow, the post after it and its follower's read.
    settleMs: world.isSearch ? maxDelayMs : 2 * maxDelayMs + 1_000,
    async audit() {
      for (const user of [...readers.slice(0, 50), ...fans.slice(-50)]) await readTimeline(user);
    },
  };
};

export default workload;
