/** The stories of the search. */
import { atOnce, dayMs, inTurn, trickle, type Story, type World } from 'lockstep/lab';
import type { Api } from '../api.ts';
import type { Users } from './users.ts';

const maxFriends = 1_200;

/** Stories in which the search injects faults. */
export function raceStories(world: World<Api>, users: Users): Record<string, Story> {
  const { staleMs, befriend, unfriend, readList } = users;

  /** Users 1 and 2 are friends. The lists are read beforehand, so that a design's caches have them. */
  const raceStory = (first: () => Promise<unknown>, second?: () => Promise<unknown>): Story => ({
    setup: () => befriend(1, 2),
    async play() {
      await Promise.all([1, 2, 3].map(readList));
      await world.race(first, second);
    },
  });

  /** A story about the order of two changes. Crashes are tried in the others. */
  const orderStory = (first: () => Promise<unknown>, second?: () => Promise<unknown>): Story => ({
    ...raceStory(first, second),
    faults: ['error', 'pause', 'backlog', 'replica-lag'],
  });

  /** User 1 reads so often that a cache entry which each read renews would never expire. */
  const pollingStory = (change: () => Promise<unknown>): Story => ({
    faults: ['error', 'crash'],
    setup: () => befriend(1, 2),
    async play() {
      const reading = trickle(world, { everyMs: 450, forMs: staleMs + 1_200 }, () => readList(1));
      await world.sleep(200);
      await world.race(change);
      await reading;
    },
  });

  return {
    'A user gains two friends': orderStory(
      () => befriend(1, 3),
      () => befriend(4, 1),
    ),
    'A user loses one friend and gains another': raceStory(
      () => unfriend(2, 1),
      () => befriend(1, 3),
    ),
    'One user starts a friendship, and the other ends it': orderStory(
      () => befriend(1, 3),
      () => unfriend(3, 1),
    ),
    'One user ends a friendship, and the other starts it again': orderStory(
      () => unfriend(1, 2),
      () => befriend(2, 1),
    ),
    'A user adds a friend by mistake, and removes them at once': orderStory(async () => {
      await befriend(3, 1);
      await unfriend(3, 1);
    }),
    'A list is read while it changes': {
      setup: () => befriend(1, 2),
      async play() {
        await world.race(
          () => readList(1),
          () => befriend(3, 1),
        );
        await world.sleep(staleMs + 10);
        await readList(1);
      },
    },
    'A new user gains their first two friends': {
      anyOrder: false,
      faults: ['pause'],
      play: () =>
        world.race(
          () => befriend(1, 2),
          () => befriend(3, 2),
        ),
    },
    'A user loses their last two friends': {
      anyOrder: false,
      faults: ['pause'],
      async setup() {
        await befriend(1, 2);
        await befriend(2, 3);
      },
      play: () =>
        world.race(
          () => unfriend(1, 2),
          () => unfriend(2, 3),
        ),
    },
    'Two users add each other, and one of them ends the friendship': {
      anyOrder: false,
      faults: ['pause'],
      async play() {
        await world.race(
          () => befriend(1, 2),
          () => befriend(2, 1),
        );
        await readList(1);
        await unfriend(1, 2);
      },
    },
    'Former friends become friends again': {
      faults: ['crash', 'crash-without-retry'],
      async setup() {
        await befriend(1, 2);
        await unfriend(1, 2);
      },
      play: () => world.race(() => befriend(2, 1)),
    },
    'A user keeps reading their list while they gain a friend': pollingStory(() => befriend(3, 1)),
    'A user keeps reading their list while they lose a friend': pollingStory(() => unfriend(2, 1)),
  };
}

/** Stories that are played once, without faults. */
export function dataStories(world: World<Api>, users: Users): Record<string, Story> {
  const { staleMs, pairs, befriend, unfriend, readList, checkMutual, load } = users;

  async function checkAllPairsAfter(ms: number): Promise<void> {
    await world.skip(ms);
    for (const pair of pairs) await checkMutual(pair);
  }

  return {
    'Users repeat and undo their changes in every order': {
      async setup() {
        const changes: (typeof befriend)[] = [
          befriend,
          unfriend,
          (user, other) => befriend(other, user),
          (user, other) => unfriend(other, user),
        ];
        const twoChanges = changes.flatMap((first) => changes.map((second) => [first, second]));
        const threeChanges = twoChanges.flatMap((start) => changes.map((third) => [...start, third]));
        // Each pair shares a user with the next, so a change that hits the wrong friend shows too.
        for (const [index, sequence] of threeChanges.entries()) {
          for (const change of sequence) await change(index + 1, index + 2);
        }
        await checkAllPairsAfter(0);
      },
    },
    'Two users change their minds many times': {
      async setup() {
        await befriend(1, 3);
        await inTurn(60, async () => {
          await befriend(1, 2);
          await unfriend(2, 1);
        });
        await checkAllPairsAfter(400 * dayMs);
      },
      async play() {
        // If a job repeats finished work, it has occupied the workers by now.
        await world.sleep(10_000);
        await world.withBusyWorkers(500, async () => {
          await befriend(1, 2);
          await unfriend(1, 2);
          await befriend(1, 2);
          await unfriend(1, 5);
          await befriend(1, 4);
          await unfriend(1, 3);
        });
        await world.sleep(staleMs + 10);
        await readList(1);
      },
    },
    'Twelve users add the same friend at once': {
      play: () => atOnce(12, (index) => befriend(index + 2, 1)),
    },
    'A user keeps reading their list while it fills and empties': {
      async play() {
        const keepReading = (forMs: number): Promise<void> =>
          trickle(world, { everyMs: 100, forMs }, () => readList(1));
        await keepReading(500);
        await befriend(2, 1);
        await keepReading(staleMs + 500);
        await unfriend(2, 1);
        await keepReading(staleMs + 500);
      },
    },
    'Users with similar or very large IDs stay friends for years': {
      async setup() {
        const largeIds = [65_537, 1_000_003, 2 ** 31, 2 ** 32 + 1, Number.MAX_SAFE_INTEGER];
        await befriend(1, 123);
        await befriend(11, 23);
        await befriend(1, 12);
        await befriend(9, 10);
        await befriend(2, 3);
        for (const id of largeIds) {
          await befriend(1, id);
          await befriend(id - 1, 1);
          await befriend(id, id - 1);
        }
        await unfriend(1, 11);
        await unfriend(1, 23);
        await checkAllPairsAfter(3_650 * dayMs);
      },
    },
    'A user has 1,200 friends, and replaces some': {
      async setup() {
        const user = 101;
        const friendAt = (index: number): number => 2 * index;
        await load(maxFriends, (index) => befriend(friendAt(index), user));
        await readList(user);
        await befriend(user, friendAt(1));
        await load(30, async (index) => {
          await unfriend(user, friendAt(40 * index));
          await befriend(user, friendAt(maxFriends + index));
        });
        // There is room again, but these two are friends already.
        await unfriend(user, friendAt(2));
        await befriend(user, friendAt(maxFriends - 1));
      },
    },
  };
}
