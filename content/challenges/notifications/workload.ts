import { atOnce, type Workload } from 'lockstep/lab';
import type { Api, ThirdParties } from './api.ts';
import { createClients, marketingTopics, type Tracked } from './workload/clients.ts';
import { edgeCaseStories } from './workload/edge-cases.ts';
import { raceStories } from './workload/races.ts';

const campaignSizes: Record<string, number> = {
  normal: 500,
  newsletter: 500,
  'provider-outage': 40,
  crashes: 40,
};
const campaignPerSecond = 250;
const warmUpMs = 1_000;
/** When the faults of the scenario `short-outages` start. */
const shortOutagesAtMs = [0, 9_000];

const workload: Workload<Api, ThirdParties> = (world) => {
  const { random, scenario } = world;
  const clients = createClients(world);
  const { notifications, hasFaults, consentMs, compose, notify, optOut, readStatus, checkDelivery } = clients;
  // In a scenario, the last notification is requested up to 2 s after the last arrival.
  const settleMs = world.isSearch ? 12_000 : 14_000;
  const campaignSize = campaignSizes[scenario] ?? 0;
  const repeatChance = ['normal', 'newsletter'].includes(scenario) ? 0.05 : 0.25;
  /** The time from which a scenario's faults are counted. */
  let measuredFrom = 0;
  /** The everyday users and the recipients of campaigns have lower numbers. */
  let lastUser = 1_000;
  /** What happens on top of the everyday traffic. The first arrival starts it. */
  let event: Promise<unknown> | undefined;

  function newUser(): number {
    lastUser += 1;
    return lastUser;
  }

  /** Every fifth recipient opts out while their notification may still be waiting. */
  async function notifyRecipient(position: number): Promise<void> {
    // The users who ask for login codes come last, so their marketing notifications wait longest.
    const user = campaignSize - 1 - position;
    const topic = scenario === 'newsletter' ? 'news' : 'offers';
    await world.sleep(warmUpMs + (1_000 * position) / campaignPerSecond);
    await notify(compose(user, topic, { key: 'winter-sale' }));
    if (position % 5 !== 0) return;
    await world.sleep(random.int(100, hasFaults ? 1_000 : 3_000));
    await optOut(user, topic);
  }

  /** Designs differ in how soon they make their first attempt, so three users opt out after different delays. */
  async function optOutDuringOutage(atMs: number): Promise<void> {
    await world.sleep(measuredFrom + atMs - world.now());
    const users = [50, 300, 600].map(async (delayMs) => {
      const user = newUser();
      await notify(compose(user, 'offers'));
      await world.sleep(delayMs);
      await optOut(user, 'offers');
    });
    await Promise.all(users);
  }

  function runEvent(): Promise<unknown> {
    if (scenario === 'quiet-day') return clients.optOutOfStream(newUser());
    if (scenario === 'short-outages') return Promise.all(shortOutagesAtMs.map(optOutDuringOutage));
    return atOnce(campaignSize, notifyRecipient);
  }

  async function notifyAndRepeat(tracked: Tracked): Promise<void> {
    const first = notify(tracked);
    if (random.chance(repeatChance)) {
      await world.sleep(random.pick([0, 20, 800]));
      await notify(tracked);
    }
    await first;
  }

  return {
    stories: { ...raceStories(world, clients), ...edgeCaseStories(world, clients) },
    anyOrder: true,
    settleMs,
    setup() {
      measuredFrom = world.now() + settleMs + warmUpMs;
      return Promise.resolve();
    },
    arrivals: {
      async notify(user) {
        const topic = random.chance(0.75) ? 'login' : random.pick(marketingTopics);
        await Promise.all([notifyAndRepeat(compose(user, topic)), (event ??= runEvent())]);
      },
      async optOut(user) {
        const topic = random.pick(marketingTopics);
        await notify(compose(user, topic));
        await world.sleep(200);
        await optOut(user, topic);
        await world.sleep(consentMs + 100);
        await notify(compose(user, random.pick(marketingTopics)));
      },
      async status() {
        const recent = [...notifications.values()].slice(-20);
        if (recent.length > 0) await readStatus(random.pick(recent));
      },
    },
    thirdParties: { provider: { send: clients.send } },
    async audit() {
      for (const tracked of notifications.values()) checkDelivery(tracked);
      for (const tracked of notifications.values()) await readStatus(tracked, true);
    },
  };
};

export default workload;
