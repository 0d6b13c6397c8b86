/** The stories of the search. Those with many notifications are played live, so that a design can pace its calls. */
import {
  awkwardTexts,
  dayMs,
  inTurn,
  longHistory,
  lookAlikeIds,
  trickle,
  type Story,
  type World,
} from 'lockstep/lab';
import type { Api } from '../api.ts';
import { marketingTopics, type Clients } from './clients.ts';

const ana = 1;
const ben = 2;

const longPrefix = 'order-'.repeat(25);
const awkwardKeys = [
  ...lookAlikeIds.flat(),
  'order',
  'order:1',
  'order_1',
  'a|b/c#d,e.f g',
  'offers',
  // Every plain object inherits a property with this name.
  'constructor',
  `${longPrefix}1`,
  `${longPrefix}2`,
];

export function raceStories(world: World<Api>, clients: Clients): Record<string, Story> {
  const { notifications, consentMs, compose, notify, optOut, readStatus } = clients;

  return {
    'A user asks for a login code': {
      play: () => world.race(() => notify(compose(ana, 'login'))),
    },
    'An offer is requested twice': {
      play() {
        const offer = compose(ana, 'offers');
        const request = (): Promise<void> => notify(offer);
        return world.race(request, request);
      },
    },
    'A user opts out of two topics at once': {
      async play() {
        await world.race(
          () => optOut(ana, 'offers'),
          () => optOut(ana, 'news'),
        );
        await world.sleep(consentMs + 100);
        for (const topic of marketingTopics) await notify(compose(ana, topic));
      },
    },
    'A user opts out while an offer is being sent': {
      async play() {
        await world.race(
          async () => {
            await notify(compose(ana, 'offers'));
            // If a worker is held up in this time, the opt-out overtakes it.
            await world.sleep(1_000);
          },
          () => optOut(ana, 'offers'),
        );
        await world.sleep(consentMs + 100);
        await notify(compose(ana, 'offers'));
      },
      faults: ['pause', 'late-write', 'redelivery'],
    },
    'A user opts out as soon as an offer has been sent': {
      async play() {
        const offer = compose(ana, 'offers');
        await world.race(() => notify(offer));
        for (let poll = 0; poll < 20 && !offer.reportedSent; poll += 1) {
          await world.sleep(100);
          await readStatus(offer);
        }
        await optOut(ana, 'offers');
      },
      faults: ['late-write', 'redelivery'],
    },
    'An offer is repeated just after an opt-out': {
      async play() {
        const offer = compose(ana, 'offers');
        await notify(offer);
        await world.sleep(10);
        await optOut(ana, 'offers');
        await world.race(() => notify(offer));
        await world.sleep(200);
        await readStatus(offer);
      },
      faults: ['pause', 'late-write'],
    },
    'An offer and an opt-out cross while the workers are busy': {
      play: () =>
        world.withBusyWorkers(consentMs + 1_500, () =>
          world.race(
            () => notify(compose(ana, 'offers')),
            () => optOut(ana, 'offers'),
          ),
        ),
      faults: ['pause', 'error', 'crash'],
    },
    'An opt-out follows an earlier offer': {
      async play() {
        await notify(compose(ana, 'offers'));
        await world.sleep(1_000);
        await world.race(() => optOut(ana, 'offers'));
        await trickle(world, { everyMs: 600, forMs: consentMs + 1_000 }, () =>
          notify(compose(ana, 'offers')),
        );
      },
      faults: ['error', 'crash', 'cache-loss'],
    },
    'A call fails in the middle of a batch': {
      play: () =>
        world.withBusyWorkers(500, async () => {
          for (const user of [ana, ben, ana]) await notify(compose(user, 'news'));
          await world.race(() => world.sleep(500));
        }),
      faults: ['error', 'crash'],
    },
    'The status is read while a code is being sent': {
      async play() {
        const code = compose(ana, 'login');
        await notify(code);
        await world.race(() => readStatus(code));
      },
      faults: ['pause'],
    },
    'Requests are repeated a year later': {
      async setup() {
        const earlier = [compose(ana, 'offers'), compose(ben, 'news'), compose(ben, 'login')];
        for (const tracked of earlier) await notify(tracked);
        await world.skip(dayMs);
        for (const tracked of earlier) await readStatus(tracked);
        await optOut(ana, 'offers');
        await world.skip(dayMs);
        await notify(compose(ana, 'offers'));
        await world.skip(366 * dayMs);
        // A repeat could restore a status that has been lost.
        for (const tracked of notifications.values()) await readStatus(tracked);
      },
      play: () =>
        world.race(async () => {
          for (const tracked of notifications.values()) {
            await notify(tracked);
            await readStatus(tracked);
          }
          await notify(compose(ana, 'offers'));
        }),
      faults: ['error'],
    },
  };
}

export function edgeCaseStories(world: World<Api>, clients: Clients): Record<string, Story> {
  const { consentMs, pendingMs, compose, notify, optOut, optOutOfStream, readStatus } = clients;

  return {
    'A user opts out while the workers are busy': {
      play: () =>
        world.withBusyWorkers(consentMs + 1_000, async () => {
          const repeated = compose(ben, 'offers');
          await notify(compose(ana, 'offers'));
          await notify(repeated);
          await notify(repeated);
          await optOut(ana, 'offers');
          await notify(compose(ana, 'news'));
          await notify(compose(ana, 'login'));
        }),
    },
    'A user opts out of 120 waiting offers': {
      play: () =>
        world.withBusyWorkers(consentMs + 3_500, async () => {
          await trickle(world, { everyMs: 25, forMs: 3_000 }, () => notify(compose(ana, 'offers')));
          await optOut(ana, 'offers');
        }),
    },
    'A user opts out during a stream of offers': { play: () => optOutOfStream(ana) },
    'User 0 opts out of everything twice, and asks for two codes': {
      async play() {
        for (const topic of [...marketingTopics, ...marketingTopics]) await optOut(0, topic);
        await world.sleep(consentMs + 100);
        for (const topic of marketingTopics) await notify(compose(0, topic));
        await inTurn(2, () => notify(compose(0, 'login')));
      },
    },
    'A caller keeps repeating a request and reading its status': {
      play() {
        const offer = compose(ana, 'offers');
        return trickle(world, { everyMs: 250, forMs: pendingMs + 1_000 }, async () => {
          await notify(offer);
          await readStatus(offer);
        });
      },
    },
    'Keys and texts look alike': {
      async play() {
        await notify(compose(1, 'news', { key: '11' }));
        await notify(compose(11, 'news', { key: '1' }));
        await notify(compose(11, 'news', { key: '11' }));
        for (const text of awkwardTexts) await notify(compose(ben, 'news', { text }));
        await notify(compose(ben, 'news', { text: 'Winter sale! '.repeat(200) }));
        for (const key of awkwardKeys) {
          await world.sleep(100);
          await notify(compose(ana, 'news', { key }));
          await notify(compose(ben, 'login', { key }));
        }
      },
    },
    'An old request is repeated after over a thousand newer ones': {
      async setup() {
        await notify(compose(ana, 'news'));
        await world.skip(2 * dayMs);
      },
      async play() {
        const earlier = [...clients.notifications.values()];
        await trickle(world, { everyMs: 100, forMs: 100 * longHistory }, () => notify(compose(ana, 'news')));
        for (const tracked of earlier) await notify(tracked);
      },
    },
    'New offers follow hundreds of suppressed ones': {
      async play() {
        let lastUser = 0;
        async function offerAndOptOut(): Promise<void> {
          lastUser += 1;
          const user = lastUser;
          await notify(compose(user, 'offers'));
          await optOut(user, 'offers');
        }
        await inTurn(18, async () => {
          await world.withBusyWorkers(500, () => trickle(world, { everyMs: 15, forMs: 450 }, offerAndOptOut));
          await world.sleep(1_500);
        });
        await world.sleep(consentMs);
        for (const user of [ana, lastUser, lastUser + 1]) await notify(compose(user, 'offers'));
      },
    },
  };
}
