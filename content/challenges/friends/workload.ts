import type { Workload } from 'lockstep/lab';
import type { Api, Pair } from './api.ts';
import { dataStories } from './workload/data-stories.ts';
import { raceStories } from './workload/race-stories.ts';
import { createUsers, settleMs } from './workload/users.ts';

const workload: Workload<Api> = (world) => {
  const { random } = world;
  const users = createUsers(world);
  const { pairs, befriend, unfriend, readList, checkMutual, load } = users;
  const isLaunch = world.scenario === 'launch';
  const userCount = isLaunch ? 30 : 2_000;

  function anyoneBut(user: number): number {
    const other = random.int(1, userCount - 1);
    return other < user ? other : other + 1;
  }

  return {
    stories: { ...raceStories(world, users), ...dataStories(world, users) },
    anyOrder: true,
    settleMs,
    setup: () => load(isLaunch ? 15 : 1_500, (user) => befriend(user, anyoneBut(user))),
    arrivals: {
      friends: (key) => readList(1 + (key % userCount)),
      async befriend(key) {
        const user = 1 + (key % userCount);
        const other = anyoneBut(user);
        const requests = [befriend(user, other)];
        if (isLaunch) requests.push(befriend(random.pick([other, anyoneBut(user)]), user));
        await Promise.all(requests);
      },
      async unfriend() {
        const { user, other } = random.pick(pairs);
        if (random.chance(0.5)) await unfriend(user, other);
        else await unfriend(other, user);
      },
    },
    async audit() {
      const latest = pairs.slice(world.isSearch ? -12 : -150);
      for (const pair of latest) await checkMutual(pair);
      // No lock or marker that a request has left behind may block later changes.
      const pair = latest.at(-1) as Pair;
      const list = await readList(pair.user);
      const toggle = list.output?.includes(pair.other) ? unfriend : befriend;
      await toggle(pair.other, pair.user);
      await world.skip(0);
      await checkMutual(pair);
    },
  };
};

export default workload;
