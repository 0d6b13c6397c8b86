import { awkwardTexts, dayMs, type Exchange, type Story, type Workload } from 'lockstep/lab';
import type { Api, MarketingTopic, Notification, ThirdParties } from './api.ts';

/** A notification, and what is known about it from outside. */
interface Tracked {
  input: Notification;
  requests: Exchange[];
  /** The first `notify` that succeeded, and the first `status` that answered `sent`. */
  accepted?: Exchange;
  reportedSent?: Exchange;
  shownAt?: number;
}

/** An opt-out may apply from its first request, and must apply once it is confirmed. */
interface OptOut {
  requestedAt: number;
  confirmed?: Exchange;
}

const marketingTopics: readonly MarketingTopic[] = ['offers', 'news'];
const campaignSizes: Record<string, number> = { normal: 500, 'provider-outage': 40, crashes: 40 };
const campaignPerSecond = 250;
const warmUpMs = 1_000;
const urgentMs = 1_000;
const ana = 1;
const ben = 2;

const nameOf = ({ input }: Tracked): string => `\`${input.key}\` for user ${input.user}`;
const inSeconds = (ms: number): string => `${Number((ms / 1_000).toFixed(2))} s`;

const workload: Workload<Api, ThirdParties> = (world) => {
  const { random, scenario, graceMs } = world;
  const hasFaults = !['quiet-day', 'normal'].includes(scenario);
  const deliveryMs = 10_000 + graceMs;
  const pendingMs = 12_000 + graceMs;
  const consentMs = 1_000 + graceMs;
  /** Two replicas may briefly disagree about a status. */
  const replicaLagMs = 100 + graceMs;
  /** By user and key. */
  const notifications = new Map<string, Tracked>();
  /** By user and topic. */
  const optOuts = new Map<string, OptOut>();
  /** When the provider forgets each idempotency key. */
  const keyExpiries = new Map<string, number>();
  const countsByUser = new Map<number, number>();
  let hasCampaignStarted = false;

  const optOutOf = ({ input }: Tracked): OptOut | undefined => optOuts.get(`${input.user} ${input.topic}`);

  /** Keys are numbered for each user, so different users have the same ones. */
  function compose(user: number, topic: Notification['topic'], details?: Partial<Notification>): Tracked {
    const count = (countsByUser.get(user) ?? 0) + 1;
    countsByUser.set(user, count);
    const text = topic === 'login' ? `Your code is ${random.int(1_000, 9_999)}` : 'Winter sale';
    const input = { user, key: `event-${count}`, topic, text, ...details };
    const tracked = { input, requests: [] };
    notifications.set(`${user} ${input.key}`, tracked);
    return tracked;
  }

  async function notify(tracked: Tracked): Promise<void> {
    const answer = await world.call('notify', tracked.input);
    tracked.requests.push(answer);
    if (answer.ok) tracked.accepted ??= answer;
  }

  async function optOut(user: number, topic: MarketingTopic): Promise<void> {
    const known = optOuts.get(`${user} ${topic}`) ?? { requestedAt: world.now() };
    optOuts.set(`${user} ${topic}`, known);
    const answer = await world.call('optOut', { user, topic });
    if (answer.ok) known.confirmed ??= answer;
  }

  async function readStatus(tracked: Tracked, isAudit = false): Promise<void> {
    const { input, accepted, reportedSent } = tracked;
    if (!accepted) return;
    const answer = await world.call('status', { user: input.user, key: input.key });
    if (!answer.ok) return;
    const { output, sentAt } = answer;
    function reject(reason: string): void {
      const problem = `The status of ${nameOf(tracked)} is ${JSON.stringify(output)}, ${reason}.`;
      world.fail('status', problem, [...tracked.requests, answer]);
    }
    if (output === 'sent') {
      tracked.reportedSent ??= answer;
      if (tracked.shownAt === undefined) reject('but the provider has not shown it');
    } else if (reportedSent && reportedSent.answeredAt + replicaLagMs < sentAt) {
      reject('but it was "sent" before');
    } else if (output === 'suppressed') {
      if (!optOutOf(tracked)) reject(`but the user has not opted out of \`${input.topic}\``);
    } else if (output !== 'pending') {
      reject('which the API does not allow');
    } else if (isAudit || sentAt > accepted.answeredAt + pendingMs) {
      reject(`${inSeconds(sentAt - accepted.answeredAt)} after it was accepted`);
    }
  }

  /** The provider puts a notification on its user's phone. */
  function show(tracked: Tracked, cause: readonly Exchange[]): void {
    const now = world.now();
    const { input, accepted, requests } = tracked;
    const evidence = requests.length > 0 ? requests : cause;
    const name = nameOf(tracked);
    if (tracked.shownAt !== undefined)
      return world.fail('sent-once', `The provider showed ${name} twice.`, [
        ...new Set([...requests, ...cause]),
      ]);
    tracked.shownAt = now;
    const confirmed = optOutOf(tracked)?.confirmed;
    if (confirmed && now > confirmed.answeredAt + consentMs) {
      const problem = `The provider showed ${name} ${inSeconds(now - confirmed.answeredAt)} after the user had opted out of \`${input.topic}\`.`;
      world.fail('consent', problem, [confirmed, ...evidence]);
    }
    const waitedMs = now - (accepted?.answeredAt ?? now);
    if (input.topic === 'login' && !hasFaults && waitedMs > urgentMs)
      world.fail(
        'urgent',
        `The login code ${name} reached the provider after ${inSeconds(waitedMs)}.`,
        evidence,
      );
  }

  function checkDelivery(tracked: Tracked): void {
    const { accepted, requests, shownAt = Infinity } = tracked;
    if (!accepted) return;
    const optedOutAt = optOutOf(tracked)?.requestedAt ?? Infinity;
    if (Math.min(shownAt, optedOutAt) <= accepted.answeredAt + deliveryMs) return;
    const outcome =
      shownAt === Infinity
        ? 'not shown in time'
        : `shown only after ${inSeconds(shownAt - accepted.answeredAt)}`;
    world.fail('delivered', `The notification ${nameOf(tracked)} was accepted, but ${outcome}.`, requests);
  }

  /** Every fifth recipient opts out while their notification may still be waiting. */
  async function sendOffer(position: number): Promise<void> {
    const user = 1_000 + position;
    await world.sleep(warmUpMs + (1_000 * position) / campaignPerSecond);
    await notify(compose(user, 'offers', { key: 'winter-sale' }));
    if (position % 5 !== 0) return;
    await world.sleep(random.int(100, hasFaults ? 1_000 : 3_000));
    await optOut(user, 'offers');
  }

  /** Only the first call starts it. */
  async function runCampaign(): Promise<void> {
    if (hasCampaignStarted) return;
    hasCampaignStarted = true;
    const length = campaignSizes[scenario] ?? 0;
    await Promise.all(Array.from({ length }, (_, position) => sendOffer(position)));
  }

  async function notifyAndRepeat(tracked: Tracked): Promise<void> {
    const first = notify(tracked);
    if (random.chance(scenario === 'normal' ? 0.05 : 0.25)) {
      await world.sleep(random.pick([0, 20, 800]));
      await notify(tracked);
    }
    await first;
  }

  const stories: Record<string, Story> = {
    'A user asks for a login code': {
      play: () => world.race(() => notify(compose(ana, 'login'))),
    },
    'An offer is requested twice': {
      play() {
        const offer = compose(ana, 'offers');
        return world.race(
          () => notify(offer),
          () => notify(offer),
        );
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
    'Requests are repeated a year later': {
      async setup() {
        const earlier = [compose(ana, 'offers'), compose(ben, 'news'), compose(ben, 'login')];
        for (const tracked of earlier) await notify(tracked);
        await world.skip(dayMs);
        for (const tracked of earlier) await readStatus(tracked);
        await optOut(ana, 'offers');
        await world.skip(366 * dayMs);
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
    'Keys and texts look alike': {
      async play() {
        await notify(compose(1, 'news', { key: '11' }));
        await notify(compose(11, 'news', { key: '1' }));
        await notify(compose(11, 'news', { key: '11' }));
        for (const text of awkwardTexts) await notify(compose(ben, 'news', { text }));
      },
    },
  };

  return {
    stories,
    arrivals: {
      async notify(user) {
        const topic = random.chance(0.75) ? 'login' : random.pick(marketingTopics);
        await Promise.all([notifyAndRepeat(compose(user, topic)), runCampaign()]);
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
    thirdParties: {
      provider: {
        send: {
          run(input, cause, ignoreAsRepeat) {
            const tracked = notifications.get(`${input?.user} ${input?.key}`);
            if (!tracked || tracked.input.text !== input.text)
              return world.fail(
                'delivered',
                'The provider got a `user`, `key` and `text` that no `notify` had.',
                cause,
              );
            const { idempotencyKey } = input;
            if (idempotencyKey !== undefined) {
              if (world.now() < (keyExpiries.get(idempotencyKey) ?? 0)) return ignoreAsRepeat();
              keyExpiries.set(idempotencyKey, world.now() + dayMs);
            }
            show(tracked, cause);
          },
        },
      },
    },
    // In a scenario, the last notification is requested up to 2 s after the last arrival.
    settleMs: world.isSearch ? 12_000 : 14_000,
    async audit() {
      for (const tracked of notifications.values()) checkDelivery(tracked);
      for (const tracked of notifications.values()) await readStatus(tracked, true);
    },
  };
};

export default workload;
