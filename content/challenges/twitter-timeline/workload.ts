import { dayMs, longHistory, type Exchange, type Story, type Workload } from 'lockstep/lab';
import type { Api, Post } from './api.ts';

/** A post, and its request once that has succeeded. Until then, timelines may show the post or not. */
interface Published extends Post {
  acknowledged?: Exchange;
}

const pageSize = 10;
const fanCount = 1_500;
const maxAuthorsPerFollow = 50;

/** The first accounts are the readers. Only inactive users follow the strangers, who write the last initial posts. */
const large = { accounts: 1_000, readers: 250, followed: 200, posts: 150, strangers: 1_000 };
const small = { accounts: 40, readers: 40, followed: 6, posts: 60, strangers: 0 };

const names = 'ada ben cho dev eva finn gwen hugo ines jun kofi lena mia nina omar pia'.split(' ');
const words = 'what a goal coffee late train again today rain new song so good look at this'.split(' ');

const workload: Workload<Api> = (world) => {
  const { random, scenario } = world;
  const maxDelayMs = 2_000 + world.graceMs;
  const size = scenario === 'normal' ? large : small;
  const times = <Item>(count: number, make: () => Item): Item[] => Array.from({ length: count }, make);
  const newAccount = (): string => `${random.pick(names)}_${random.uint32().toString(36)}`;
  const accounts = times(world.isSearch ? 0 : size.accounts, newAccount);
  const readers = accounts.slice(0, size.readers);
  const popular = accounts.slice(0, size.accounts / 100);
  const strangers = times(size.strangers, newAccount);
  const celebrities = scenario === 'celebrities' ? accounts.slice(0, 6) : [];
  const fans = scenario === 'celebrities' ? times(fanCount, newAccount) : [];

  /** By ID, the oldest first. */
  const posts: Published[] = [];
  const byId = new Map<number, Published>();
  /** By user and author: the time from which the author's new posts must reach the user. */
  const following = new Map<string, Map<string, number>>();
  let turn = 0;

  async function follow(user: string, authors: string[]): Promise<void> {
    const since = following.get(user) ?? new Map<string, number>();
    following.set(user, since);
    for (const author of authors) since.set(author, Infinity);
    const { ok, answeredAt } = await world.call('follow', { user, authors });
    if (ok) for (const author of authors) since.set(author, answeredAt + maxDelayMs);
  }

  function write(author: string): Published {
    // The IDs of a story soon gain a digit, and all its posts have one text.
    const id = world.isSearch ? 997 + posts.length : (posts.at(-1)?.id ?? 1_000) + random.int(1, 20);
    const text = world.isSearch
      ? 'Goal!'
      : `${times(random.int(5, 35), () => random.pick(words)).join(' ')} #${random.uint32().toString(36)}`;
    const post: Published = { id, author, text };
    posts.push(post);
    byId.set(id, post);
    return post;
  }

  async function send(post: Published): Promise<boolean> {
    const { id, author, text } = post;
    const sent = await world.call('post', { id, author, text });
    if (sent.ok) post.acknowledged ??= sent;
    return sent.ok;
  }

  const publish = (author: string): Promise<boolean> => send(write(author));

  /** Checks the posts that a page has. Returns false if one of them is wrong. */
  function checkShown(user: string, page: readonly (Partial<Post> | null)[], read: Exchange): boolean {
    let previous = Infinity;
    return page.every((shown, position) => {
      const post = byId.get(shown?.id ?? NaN);
      const fail = (invariant: string, problem: string): false => {
        const evidence = post?.acknowledged ? [post.acknowledged, read] : [read];
        world.fail(invariant, `The timeline of \`${user}\` ${problem}.`, evidence);
        return false;
      };
      if (!post)
        return fail('only-followed', `has an entry whose \`id\`, ${shown?.id}, is not that of a post`);
      const { id, author, text } = post;
      if (shown?.author !== author || shown.text !== text)
        return fail('only-followed', `shows post ${id} without the author or the text that it was sent with`);
      if (author !== user && !following.get(user)?.has(author))
        return fail('only-followed', `shows post ${id} by \`${author}\`, whom they do not follow`);
      if (page.findIndex((other) => other?.id === id) < position)
        return fail('in-order', `shows post ${id} twice`);
      if (id > previous) return fail('in-order', `shows post ${id} below the older post ${previous}`);
      previous = id;
      return true;
    });
  }

  /** Looks for a post that is due, and that no full page of newer posts has displaced. */
  function checkMissing(user: string, page: readonly Post[], read: Exchange): void {
    const oldestShown = page[pageSize - 1]?.id ?? 0;
    const since = following.get(user);
    const missing = posts.findLast(({ id, author, acknowledged: sent }) => {
      if (id < oldestShown || !sent) return false;
      const isDue =
        author === user
          ? sent.answeredAt <= read.sentAt
          : sent.answeredAt + maxDelayMs <= read.sentAt && sent.sentAt >= (since?.get(author) ?? Infinity);
      return isDue && !page.some((shown) => shown.id === id);
    });
    if (!missing?.acknowledged) return;
    const { id, author, acknowledged } = missing;
    const ageMs = read.sentAt - acknowledged.answeredAt;
    const age = ageMs < 1_000 ? `${Math.round(ageMs)} ms` : `${(ageMs / 1_000).toFixed(1)} s`;
    const which =
      author === user ? `their own post, ${id},` : `post ${id} by \`${author}\`, whom they follow,`;
    const message = `The timeline of \`${user}\` lacks ${which} ${age} after the post was acknowledged.`;
    if (author === user) return world.fail('own-posts', message, [acknowledged, read]);
    // Without faults, the likely cause is a post that was sent at the same moment and did arrive.
    const rival = page
      .map((shown) => byId.get(shown.id)?.acknowledged)
      .find((other) => scenario === 'launch' && other?.sentAt === acknowledged.sentAt);
    world.fail('complete', message, rival ? [acknowledged, rival, read] : [acknowledged, read]);
  }

  async function readTimeline(user: string): Promise<void> {
    const read = await world.call('timeline', { user });
    if (!read.ok) return;
    const page = read.output;
    if (!Array.isArray(page) || page.length > pageSize) {
      const problem = Array.isArray(page) ? `has ${page.length}` : 'is not an array';
      const message = `A timeline is an array of at most ${pageSize} posts, but that of \`${user}\` ${problem}.`;
      world.fail('in-order', message, [read]);
    } else if (checkShown(user, page, read)) checkMissing(user, page, read);
  }

  /** The author looks for the post at once, and a follower as soon as it is due. */
  async function publishAndRead(author: string, follower?: string): Promise<void> {
    if (!(await publish(author))) return;
    const followers = readers.filter((user) => following.get(user)?.has(author));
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
      if (author !== user && !following.get(user)?.has(author)) chosen.add(author);
    }
    return [...chosen];
  }

  const numbered = (name: string, count: number): string[] =>
    Array.from({ length: count }, (_, index) => `${name}${index + 1}`);
  const untilDue = (): Promise<void> => world.sleep(maxDelayMs + 1);

  async function followAll(user: string, authors: readonly string[]): Promise<void> {
    for (let first = 0; first < authors.length; first += maxAuthorsPerFollow)
      await follow(user, authors.slice(first, first + maxAuthorsPerFollow));
  }

  /** Ada and Dev follow Ben, and Ada also follows Cho. The audit reads the timelines of `readers`. */
  async function makeFriends(): Promise<void> {
    readers.push('ada', 'ben', 'dev');
    await follow('ada', ['ben', 'cho']);
    await follow('dev', ['ben']);
    await untilDue();
    await publish('ben');
    await publish('cho');
  }

  async function makeFamous(authors: string[]): Promise<void> {
    for (const fan of numbered('fan', fanCount)) await follow(fan, authors);
    await untilDue();
  }

  /** Ada reads her timeline before the story, and again when its posts are due. */
  const withWarmTimeline = (play: () => Promise<unknown>, setup = makeFriends): Story => ({
    setup,
    async play() {
      await readTimeline('ada');
      await play();
      await untilDue();
      await readTimeline('ada');
    },
  });

  const stories: Record<string, Story> = {
    'Two accounts post at once': withWarmTimeline(() =>
      world.race(
        () => publish('ben'),
        () => publish('cho'),
      ),
    ),
    'An author posts twice, and looks': withWarmTimeline(async () => {
      await readTimeline('ben');
      const postAndLook = async (): Promise<unknown> => (await publish('ben')) && readTimeline('ben');
      await world.race(postAndLook, postAndLook);
    }),
    'A post arrives while a timeline is first read': {
      setup: makeFriends,
      play: () =>
        world.race(
          () => readTimeline('ada'),
          () => Promise.all([publish('ben'), publish('ada')]),
        ),
    },
    'New follows are followed by posts': withWarmTimeline(async () => {
      readers.push('cho');
      await publish('dev');
      await world.race(
        () => follow('ada', ['dev']),
        () => Promise.all([follow('cho', ['dev']), follow('ada', ['eva'])]),
      );
      await untilDue();
      await Promise.all([publish('dev'), publish('eva')]);
    }),
    'A celebrity gets a new follower, and posts': {
      faults: ['error'],
      async setup() {
        readers.push('ada');
        await makeFamous(['star']);
      },
      async play() {
        await readTimeline('ada');
        await world.race(() => follow('ada', ['star']));
        await untilDue();
        await publish('star');
        await untilDue();
        await readTimeline('ada');
      },
    },
    'Old posts arrive after newer ones': withWarmTimeline(async () => {
      const late = times(pageSize + 2, () => write('cho'));
      const newer = times(pageSize - 1, () => write('ben'));
      for (const post of [...newer, ...late.toReversed(), ...newer.slice(0, 3)]) await send(post);
    }),
    'An account has a long history, and then goes quiet': {
      async setup() {
        await makeFriends();
        await readTimeline('ada');
        for (let count = 0; count < longHistory; count += 1) await publish('ben');
        await world.skip(90 * dayMs);
      },
      play: () => publish('cho'),
    },
    'A user follows over a thousand accounts': {
      async setup() {
        const authors = numbered('author', longHistory);
        readers.push('ada');
        await followAll('ada', authors);
        await untilDue();
        const byName = authors.toSorted();
        const extremes = [authors[0], authors.at(-1), byName[1], byName.at(-1)] as string[];
        for (const author of [...extremes, ...random.shuffle(authors).slice(0, 6)]) await publish(author);
      },
    },
    'Accounts have any number of followers': {
      async setup() {
        const counts = [100, 101, 200, 300, 301, 500, 501, 1_000, 1_001, fanCount];
        const fansOfAll = numbered('fan', fanCount);
        for (const [index, fan] of fansOfAll.entries())
          await follow(
            fan,
            counts.filter((count) => index < count).map((count) => `has${count}`),
          );
        await untilDue();
        for (const count of counts) await publish(`has${count}`);
        // A limit cuts off the first or the last, by time or by name.
        for (const count of counts) {
          const own = fansOfAll.slice(0, count);
          readers.push(...([own[0], own.at(-1), own.toSorted().at(-1), random.pick(own)] as string[]));
        }
      },
    },
    'Dozens of celebrities post among ordinary accounts': {
      async setup() {
        const stars = numbered('star', 24);
        await makeFriends();
        await follow('ada', stars);
        await makeFamous(stars);
        for (const star of stars) await publish(star);
      },
      async play() {
        for (const first of [0, 6, 12, 18]) {
          const stars = numbered('star', 24).slice(first, first + 6);
          await world.withBusyWorkers(500, async () => {
            for (const star of stars.slice(0, 3)) await publish(star);
            await Promise.all([publish('nobody'), follow(`reader${first}`, ['ben'])]);
            await publish('ben');
            await Promise.all([...stars.slice(3), 'ben', 'cho'].map(publish));
          });
          await untilDue();
          await readTimeline('ada');
        }
      },
    },
  };

  return {
    stories,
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
