import { atOnce, hourMs, inTurn, minuteMs, type Workload } from 'lockstep/lab';
import type { Api, ThirdParties } from './api.ts';
import { dataStories } from './workload/data-stories.ts';
import { delayMs, pageSize, SearchIndex, urlAt } from './workload/search-index.ts';
import { createStories } from './workload/stories.ts';
import { Users } from './workload/users.ts';

const settleMs = delayMs + 500;
const shardDownMs = 2_000;
const crowdSize = 150;
const crowdMs = 30;

const workload: Workload<Api, ThirdParties> = (world) => {
  const { random, scenario } = world;
  const isSmall = scenario === 'repeats' || scenario === 'changes';
  const popularCount = isSmall ? 24 : 800;
  const index = new SearchIndex(world);
  const users = new Users(world, index);
  let newQueries = 0;
  let hasStarted = false;

  /** A query as a user might type it. */
  function respell(query: string): string {
    const words = query.split(' ').map((word) => (random.chance(0.3) ? word.toUpperCase() : word));
    return words.join(random.pick([' ', ' ', '  '])) + random.pick(['', '', ' ']);
  }

  /** Each topic has four popular searches: two queries, with two pages each. */
  function searchPopular(key: number): Promise<void> {
    const topic = `bus${Math.floor(key / 4)}`;
    const query = key % 2 === 0 ? `${topic} route map` : `${topic} night times`;
    return users.search(respell(query), key % 4 < 2 ? 1 : 2);
  }

  async function searchNew(): Promise<void> {
    newQueries += 1;
    const query = `part${newQueries} price`;
    await users.search(query);
    if (!isSmall) return;
    await users.waitUntilDue();
    await users.search(respell(query));
  }

  async function removePopular(): Promise<void> {
    const topic = random.int(0, popularCount / 4 - 1);
    await users.remove(urlAt(`bus${topic}`, random.int(1, pageSize)));
    await users.waitUntilDue();
    await inTurn(2, (at) => searchPopular(4 * topic + at));
  }

  async function breakNews(round: number): Promise<void> {
    await world.sleep(1_100);
    await atOnce(crowdSize, async () => {
      await world.sleep(random.int(0, crowdMs));
      await users.search(respell(`storm${round} latest news`));
    });
  }

  /** What happens in this scenario besides the usual traffic. */
  async function playEvents(): Promise<void> {
    if (scenario === 'breaking-news') await inTurn(3, breakNews);
    if (scenario === 'changes') {
      index.shardReturnsAt = world.now() + shardDownMs;
      await Promise.all([searchNew(), atOnce(2, removePopular)]);
    }
    if (scenario === 'node-lost') {
      // The node stops responding 1.5 s after the first request.
      await world.sleep(1_600);
      await atOnce(6, removePopular);
    }
  }

  function search(key: number): Promise<void> {
    if (hasStarted) return random.chance(0.2) ? searchNew() : searchPopular(key % popularCount);
    hasStarted = true;
    return playEvents();
  }

  return {
    stories: { ...createStories(world, index, users, settleMs), ...dataStories(world, users) },
    anyOrder: true,
    settleMs,
    thirdParties: { index: { search: { run: (input, cause) => index.search(input, cause) } } },
    async setup() {
      await inTurn(popularCount, searchPopular);
      await world.skip(25 * minuteMs);
    },
    arrivals: { search, ...(scenario !== 'repeats' && { remove: removePopular }) },
    async audit() {
      if (world.isSearch) await users.search('bikes');
      if (scenario !== 'changes') return;
      await inTurn(popularCount, searchPopular);
      await world.skip(hourMs);
      await inTurn(popularCount, searchPopular);
    },
  };
};

export default workload;
