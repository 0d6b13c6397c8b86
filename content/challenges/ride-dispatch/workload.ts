import type { Exchange, FaultKind, Story, Workload } from 'lockstep/lab';
import type { Api, Point, ThirdParties } from './api.ts';

interface Driver {
  id: string;
  position: Point;
  offlineAt: number;
  reports: { position: Point; at: number; request?: Exchange }[];
  offers: Offer[];
}

/** A ride, and what is known about it from outside. */
interface Ride {
  id: string;
  rider: string;
  pickup: Point;
  /** How long the drivers of its first offers take to accept. Later ones are prompt. */
  delaysMs: number[];
  offers: Offer[];
  requested?: Exchange<boolean>;
  requestedAt: number;
  /** When its `end` was first sent, and the answer. */
  endsAt: number;
  ended?: Exchange;
}

interface Offer {
  ride: Ride;
  driver: Driver;
  at: number;
  expiresAt: number;
  accepted?: Exchange;
}

const radius = 1_000;
const toleranceMetres = 50;
const reportMs = 2_000;
const offerMs = 2_000;
const indexingMs = 1_000;
const staleMs = 6_000;
const moveOnMs = 3_000;
const recoveryMs = 10_000;
const never = Infinity;
/** Cells of any round size meet here. */
const corner = { x: 6_000, y: 6_000 };

const distance = (a: Point, b: Point): number => Math.sqrt((a.x - b.x) ** 2 + (a.y - b.y) ** 2);
const shifted = ({ x, y }: Point, east: number, north = 0): Point => ({ x: x + east, y: y + north });
const isGranted = (ride: Ride): boolean => ride.requested?.output === true;
const hasDriver = (ride: Ride): boolean => ride.offers.some(({ accepted }) => accepted);
const endedAt = (ride: Ride): number => ride.ended?.answeredAt ?? never;
const requestOf = (offer: Offer): Exchange | undefined => offer.accepted ?? offer.ride.requested;

/** From the pickup to each position that a design may be using between two times. */
function distancesOf({ reports }: Driver, { pickup }: Ride, from: number, to: number): number[] {
  const usable = reports.filter(({ at }) => at >= from - staleMs && at <= to);
  return usable.map(({ position }) => distance(position, pickup));
}

/** Whether every design must regard the driver as a candidate for the whole period. */
function isCandidate(driver: Driver, ride: Ride, from: number, to: number): boolean {
  // A quick way to rule out most of the city.
  if (distance(driver.position, ride.pickup) > 2 * radius) return false;
  const received = driver.reports.flatMap(({ request }) => (request?.ok ? request : []));
  const isKnown = received.some(({ answeredAt }) => answeredAt <= from - indexingMs);
  const isOnline = received.some(({ sentAt }) => sentAt >= to - reportMs);
  const isEngaged = driver.offers.some((offer) => {
    if (offer.ride === ride) return offer.at <= to;
    // A reservation starts before its offer arrives, and may wait for a sweeper afterwards.
    const freeAt = Math.max(offer.expiresAt, offer.accepted ? endedAt(offer.ride) : 0) + moveOnMs;
    return offer.at - offerMs <= to && freeAt >= from;
  });
  return isKnown && isOnline && !isEngaged && Math.max(...distancesOf(driver, ride, from, to)) < radius;
}

const workload: Workload<Api, ThirdParties> = (world) => {
  const { random, scenario, isSearch } = world;
  const isCity = scenario === 'normal';
  const drivers = new Map<string, Driver>();
  const rides = new Map<string, Ride>();
  /** Nothing awaits a driver's phone, so `waitFor` passes on its exception. */
  let phoneError: Error | undefined;
  const hasFaults = (): boolean => scenario === 'machines-die' || world.faults.length > 0;
  const mayLoseOffers = (): boolean => scenario === 'machines-die' || world.faults.includes('cache-loss');

  function fail(invariant: string, message: string, ...evidence: (Exchange | undefined)[]): void {
    const requests = evidence.filter((request) => request !== undefined);
    world.fail(invariant, message, [...new Set(requests)]);
  }

  function onPhone(work: Promise<unknown>): void {
    work.catch((error: Error) => {
      phoneError = error;
    });
  }

  async function waitFor(isDone: () => boolean, patienceMs = 18_000): Promise<void> {
    const deadline = world.now() + patienceMs;
    while (!isDone() && world.now() < deadline) await world.sleep(100);
    if (phoneError) throw phoneError;
  }

  async function untilAnswered<Output>(send: () => Promise<Exchange<Output>>) {
    for (let failures = 0; ; failures += 1) {
      const answer = await send();
      if (answer.ok) return { answer, failures };
      if (failures === 30) fail('moves-on', 'A request failed 30 times in a row.', answer);
      await world.sleep(Math.min(500, 100 * 2 ** failures));
    }
  }

  function newDriver(position: Point, offlineAt = never): Driver {
    const driver = { id: `driver-${drivers.size + 1}`, position, offlineAt, reports: [], offers: [] };
    drivers.set(driver.id, driver);
    return driver;
  }

  function newRide(
    pickup: Point,
    delaysMs: number[] = [],
    rider = `rider-${rides.size + 1}`,
    id = `ride-${rides.size + 1}`,
  ): Ride {
    const ride = { id, rider, pickup, delaysMs, offers: [], requestedAt: world.now(), endsAt: never };
    rides.set(id, ride);
    return ride;
  }

  async function report({ id, position, reports }: Driver): Promise<void> {
    const sent: Driver['reports'][number] = { position, at: world.now() };
    reports.push(sent);
    sent.request = await world.call('report', { driver: id, ...position });
  }

  /** Moves so many metres between two reports. */
  async function drive(driver: Driver, east = 0, north = 0): Promise<void> {
    while (world.now() < driver.offlineAt) {
      await Promise.all([report(driver), world.sleep(reportMs)]);
      driver.position = shifted(driver.position, east, north);
    }
  }

  async function request(ride: Ride): Promise<boolean> {
    const input = { ride: ride.id, rider: ride.rider, ...ride.pickup };
    const { answer } = await untilAnswered(() => world.call('request', input));
    ride.requested ??= answer;
    if (ride.endsAt < never) return false;
    const others = [...rides.values()].filter((other) => other !== ride && other.rider === ride.rider);
    const active = others.find((other) => isGranted(other) && other.endsAt === never);
    const mayBeActive = (other: Ride): boolean =>
      other.requested?.output !== false && endedAt(other) > ride.requestedAt;
    if (answer.output && active)
      fail('one-per-rider', `\`${ride.rider}\` has two rides at once.`, active.requested, answer);
    else if (!answer.output && !others.some(mayBeActive))
      fail(
        'one-per-rider',
        `\`${ride.rider}\` was refused, but has no other ride.`,
        others.at(-1)?.ended,
        answer,
      );
    return answer.output;
  }

  async function end(ride: Ride): Promise<void> {
    ride.endsAt = Math.min(ride.endsAt, world.now());
    const { answer } = await untilAnswered(() => world.call('end', { ride: ride.id, rider: ride.rider }));
    ride.ended ??= answer;
  }

  /** Whether the offer certainly ties its driver to its ride at this moment. */
  function isBinding({ ride, accepted, expiresAt }: Offer): boolean {
    const isOpen = world.now() < expiresAt - 1 && !mayLoseOffers();
    return ride.endsAt === never && (accepted !== undefined || isOpen);
  }

  function checkExclusive(offer: Offer): void {
    const { ride, driver } = offer;
    if (!isBinding(offer)) return;
    const ofDriver = driver.offers.find((other) => other.ride !== ride && isBinding(other));
    const other = ofDriver ?? ride.offers.find((each) => each.driver !== driver && isBinding(each));
    const describe = (each: Offer): string =>
      `\`${each.driver.id}\` ${each.accepted ? 'had' : 'had an offer for'} \`${each.ride.id}\``;
    if (other)
      fail('exclusive', `${describe(offer)} while ${describe(other)}.`, requestOf(other), requestOf(offer));
  }

  async function accept(offer: Offer, afterMs = 0): Promise<void> {
    await world.sleep(afterMs);
    const { ride, driver } = offer;
    const { ended } = ride;
    const { answer, failures } = await untilAnswered(() =>
      world.call('accept', { ride: ride.id, driver: driver.id }),
    );
    if (answer.output) {
      if (ended && !offer.accepted)
        fail('one-per-rider', `\`${ride.id}\` was accepted after its end.`, ended, answer);
      offer.accepted ??= answer;
      checkExclusive(offer);
    } else if (isBinding(offer)) {
      const held = offer.accepted ? 'own ride' : 'open offer for';
      fail(
        'valid-offer',
        `\`${driver.id}\` could not accept their ${held} \`${ride.id}\`.`,
        requestOf(offer),
        answer,
      );
    } else if (failures > 0 && isGranted(ride)) {
      // The failed attempt may still take effect, so nobody can tell whose ride it is. The rider gives up.
      await end(ride);
    }
  }

  function receive(offer: Offer): void {
    const { ride, driver, at, expiresAt } = offer;
    const isRepeat = ride.offers.some((other) => other.driver === driver && other.expiresAt === expiresAt);
    if (isRepeat) return;
    const leftMs = Math.round(expiresAt - at);
    if (!(leftMs <= offerMs && (hasFaults() || leftMs >= offerMs / 2)))
      fail('valid-offer', `An offer for \`${ride.id}\` arrived with ${leftMs} ms left.`, ride.requested);
    if (
      leftMs > 0 &&
      Math.min(...distancesOf(driver, ride, at - world.graceMs, at)) > radius + toleranceMetres
    ) {
      const message = `\`${ride.id}\` was offered to \`${driver.id}\`, who was offline or too far away.`;
      fail('nearest', message, driver.reports.at(-1)?.request, ride.requested);
    }
    const asked = [...new Set([...ride.offers.map((each) => each.driver), driver])];
    const delayMs = ride.delaysMs[asked.indexOf(driver)] ?? 150;
    ride.offers.push(offer);
    driver.offers.push(offer);
    checkExclusive(offer);
    if (delayMs < never) onPhone(accept(offer, delayMs));
  }

  const candidatesFor = (ride: Ride, from: number, to: number): Driver[] =>
    [...drivers.values()].filter((driver) => isCandidate(driver, ride, from, to));
  /** Asking a driver again is allowed, but it is no progress. */
  const firstOffers = ({ offers }: Ride): Offer[] =>
    offers.filter((offer) => offer === offers.find(({ driver }) => driver === offer.driver));

  function checkProgress(ride: Ride): void {
    const promisedMs = hasFaults() ? recoveryMs : moveOnMs;
    const limitMs = promisedMs + world.graceMs;
    const maySkip = hasFaults() ? 2 : 0;
    const acceptedAt = ride.offers.find(({ accepted }) => accepted)?.accepted?.sentAt ?? never;
    const waitedUntil = Math.min(acceptedAt, ride.endsAt, world.now());
    for (let from = ride.requested?.answeredAt ?? never; from + limitMs < waitedUntil; from += 250) {
      const to = from + limitMs;
      if (firstOffers(ride).some(({ at, expiresAt }) => at <= to && expiresAt >= from)) continue;
      const driver = candidatesFor(ride, from, to)[maySkip];
      if (!driver) continue;
      const message = `\`${ride.id}\` got no new offer within ${promisedMs / 1_000} s, although \`${driver.id}\` was a candidate.`;
      const reported = driver.reports.findLast(({ at }) => at < to - indexingMs);
      const evidence = [reported?.request, ride.requested].filter((each) => each !== undefined);
      return world.fail('moves-on', message, evidence, to);
    }
  }

  function checkNearest(offers: Offer[]): void {
    const tenth = offers.length / 10;
    let allowedMisses = isSearch ? Math.floor(tenth) : Math.ceil(tenth);
    for (const { ride, driver, at } of offers) {
      const chosen = Math.min(...distancesOf(driver, ride, at, at));
      const isNearer = (other: Driver): boolean =>
        Math.max(...distancesOf(other, ride, at, at)) < chosen - toleranceMetres;
      const nearer = candidatesFor(ride, at - offerMs / 2, at).find(isNearer);
      if (!nearer) continue;
      allowedMisses -= 1;
      const message = `\`${ride.id}\` went to \`${driver.id}\`, ${Math.round(chosen)} m away, but \`${nearer.id}\` was nearer.`;
      const reported = nearer.reports.findLast((each) => each.at < at - indexingMs);
      if (allowedMisses < 0) fail('nearest', message, reported?.request, ride.requested);
    }
  }

  function checkUnwanted(ride: Ride): void {
    const { id, offers, requested, ended } = ride;
    if (requested?.output === false && offers.length > 0)
      fail('one-per-rider', `\`${id}\` was refused, but a driver got an offer for it.`, requested);
    // An offer may be on its way when the ride ends.
    else if (offers.some(({ expiresAt }) => expiresAt - offerMs > endedAt(ride) + offerMs + world.graceMs))
      fail('one-per-rider', `\`${id}\` was offered to a driver long after its end.`, requested, ended);
  }

  /** Pairs earlier riders and drivers on empty streets, to find reservations that were never released. */
  async function checkReleased(earlier: Ride[]): Promise<void> {
    for (const ride of earlier) if (isGranted(ride) && !ride.ended) await end(ride);
    await world.skip(60_000);
    const riders = [...new Set(earlier.map(({ rider }) => rider))];
    const pairs = new Map<Driver, Ride>();
    for (const driver of [...drivers.values()].slice(0, isSearch ? 2 : 40)) {
      const index = pairs.size;
      driver.position = { x: 1_000 + 2_500 * (index % 8), y: 19_000 - 2_500 * Math.floor(index / 8) };
      await report(driver);
      pairs.set(driver, newRide(driver.position, [], riders[index]));
    }
    await world.sleep(indexingMs);
    for (const [driver, ride] of pairs) await Promise.all([report(driver), request(ride)]);
    // Scheduled jobs run only during a skip.
    if ([...pairs.values()].some(({ offers }) => offers.length === 0)) await world.skip(0);
    for (const [driver, ride] of pairs) {
      const previous = driver.offers.at(-1)?.ride ?? earlier[0];
      const message = `A minute after all rides had ended, \`${driver.id}\` got no offer for a rider at the same spot.`;
      if (isGranted(ride) && ride.offers.length === 0)
        fail('moves-on', message, previous?.requested, previous?.ended, ride.requested);
    }
  }

  async function findDriver(ride: Ride, patienceMs?: number): Promise<Ride> {
    if (await request(ride)) await waitFor(() => hasDriver(ride) || ride.endsAt < never, patienceMs);
    return ride;
  }

  /** Four drivers wait around the corner. The first is the nearest, and the story starts once all are known. */
  const onTheStreet = (play: () => Promise<unknown>, faults?: FaultKind[]): Story => ({
    faults,
    async play() {
      for (const metres of [-100, 250, -400, 550]) onPhone(drive(newDriver(shifted(corner, metres, metres))));
      await world.sleep(reportMs + 200);
      await play();
      for (const driver of drivers.values()) driver.offlineAt = world.now();
    },
  });

  /** A ride has an offer that only the story answers. */
  const afterOffer = (play: (offer: Offer) => Promise<unknown>, faults?: FaultKind[]): Story =>
    onTheStreet(async () => {
      const ride = newRide(corner, [never]);
      await request(ride);
      await waitFor(() => ride.offers.length > 0);
      if (ride.offers[0]) await play(ride.offers[0]);
    }, faults);

  const hail = (rider?: string): Promise<Ride> => findDriver(newRide(corner, [], rider));
  /** A race needs only a call that is held up. */
  const pause: FaultKind[] = ['pause'];

  const stories: Record<string, Story> = {
    'Two riders want the same driver': onTheStreet(() => world.race(hail, hail), ['pause', 'cache-loss']),
    'A rider requests two rides': {
      faults: ['pause', 'error', 'cache-loss'],
      async play() {
        const tap = (): Promise<boolean> => request(newRide(corner, [], 'ann'));
        await world.race(tap, tap);
      },
    },
    'One driver ignores a ride, and the next completes it': onTheStreet(() =>
      world.race(() => findDriver(newRide(corner, [never])).then(end)),
    ),
    'A driver accepts at the last moment': afterOffer(async (offer) => {
      await world.sleep(offer.expiresAt - world.now() - 100);
      await world.race(() => accept(offer));
    }, pause),
    'Another rider wants a driver who accepts at the last moment': afterOffer(async (offer) => {
      await world.sleep(offer.expiresAt - world.now() - 100);
      await world.race(() => Promise.all([accept(offer), world.sleep(150).then(() => hail())]));
    }, pause),
    'A driver accepts too late': afterOffer(async (offer) => {
      await world.sleep(offer.expiresAt - world.now());
      await world.race(() => accept(offer, 700));
    }, pause),
    'A driver accepts while the next one ignores the ride': afterOffer(async (offer) => {
      const { ride } = offer;
      ride.delaysMs.push(never);
      await waitFor(() => firstOffers(ride).length > 1);
      await accept(offer);
      await waitFor(() => hasDriver(ride));
    }),
    'A rider cancels as the driver accepts': afterOffer(
      (offer) =>
        world.race(
          () => accept(offer),
          () => end(offer.ride),
        ),
      pause,
    ),
    'A rider cancels as the ride moves on': afterOffer(async ({ ride, expiresAt }) => {
      await world.sleep(expiresAt - world.now() - 50);
      await world.race(() => world.sleep(600).then(() => end(ride)));
    }, pause),
    'A ride moves on during its cancellation': afterOffer(async ({ ride, expiresAt }) => {
      await world.sleep(expiresAt - world.now() - 50);
      await world.race(() => end(ride));
    }, pause),
    'Old requests arrive during the next ride': afterOffer(async (offer) => {
      const { ride } = offer;
      await end(ride);
      await accept(offer);
      await request(ride);
      await world.sleep(offerMs);
      const next = await hail(ride.rider);
      await end(ride);
      await accept(offer);
      await request(next);
      await hail(ride.rider);
      await hail();
    }),
    'A rider cancels after the only driver has taken another ride': {
      async play() {
        const driver = newDriver(corner);
        onPhone(drive(driver));
        await world.sleep(reportMs + 200);
        const ignored = newRide(corner, [never]);
        await request(ignored);
        await waitFor(() => ignored.offers.length > 0);
        await hail();
        await end(ignored);
        await findDriver(newRide(corner), moveOnMs);
        driver.offlineAt = world.now();
      },
    },
    'A crowd leaves a concert': onTheStreet(async () => {
      for (let count = 0; count < 26; count += 1) onPhone(drive(newDriver(shifted(corner, 30 * count))));
      for (let count = 0; count < 30; count += 1) await hail();
    }),
    'Riders wait out of town, and one driver approaches': onTheStreet(async () => {
      const pickup = shifted(corner, 6_000);
      await report(newDriver(pickup));
      await world.sleep(staleMs + world.graceMs);
      // More than 20 of these precede the last ride, both by age and in the alphabetical order of their IDs.
      for (let count = 0; count < 30; count += 1) await request(newRide({ x: 100 * count, y: 0 }));
      onPhone(drive(newDriver(shifted(pickup, -1_100)), 50));
      await world.sleep(500);
      await findDriver(newRide(pickup), 25_000);
    }),
    'A trip takes an hour': {
      ...onTheStreet(async () => {
        await report(drivers.get('driver-1') as Driver);
        await hail('ann');
        await hail();
      }),
      async setup() {
        await report(newDriver(corner));
        await request(newRide(corner, [], 'ann'));
        await world.skip(3_600_000);
      },
    },
    // Calls take no time in a setup, so this tests whether a sweep reaches every ride, and not how fast it is.
    'A driver comes online for one of 120 waiting riders': {
      async setup() {
        for (let count = 0; count < 119; count += 1) await request(newRide({ x: 50 * count, y: 0 }));
        // It is the last, both by age and in alphabetical order.
        const ride = newRide(corner, [], 'rider-999', 'ride-999');
        await request(ride);
        const driver = newDriver(corner);
        onPhone(drive(driver));
        await world.skip(0);
        driver.offlineAt = world.now();
        const message = `With 119 other rides waiting, \`${ride.id}\` got no offer, although \`${driver.id}\` was a candidate.`;
        if (ride.offers.length === 0) fail('moves-on', message, driver.reports[0]?.request, ride.requested);
        for (const each of rides.values()) await end(each);
      },
    },
  };

  const townMetres = isCity ? 12_000 : 2_500;
  const randomPoint = (): Point => ({
    x: 1_000 + random.int(0, townMetres),
    y: 1_000 + random.int(0, townMetres),
  });
  let startedAt: number | undefined;

  async function travel(pickup: Point, rider?: string): Promise<void> {
    const delaysMs = random.pick([[], [], [], [never], [offerMs + 700]]);
    const ride = await findDriver(newRide(pickup, delaysMs, rider), random.chance(0.1) ? 100 : undefined);
    if (!isGranted(ride)) return;
    if (hasDriver(ride)) await world.sleep(random.int(1_000, isCity ? 2_000 : 8_000));
    await end(ride);
  }

  /** Light traffic has too few arrivals to compete, so the town's riders come in pairs, from a few streets. */
  async function travelInPairs(): Promise<void> {
    const streets = Array.from({ length: 6 }, randomPoint);
    const pairs = Array.from({ length: 16 }, async (_, index) => {
      await world.sleep(1_000 + 500 * index);
      const pickup = random.pick(streets);
      const sameRider = index % 3 === 0 ? `rider-who-taps-twice-${index}` : undefined;
      await Promise.all([travel(pickup, sameRider), travel(pickup, sameRider)]);
    });
    await Promise.all(pairs);
  }

  return {
    stories,
    arrivals: {
      // The arrivals of the first 2 s bring the fleet online. It then reports at the same rate by itself.
      async report() {
        startedAt ??= world.now();
        if (world.now() > startedAt + reportMs) return;
        const townShiftMs = random.chance(0.15) ? reportMs : 22_000;
        const driver = newDriver(randomPoint(), startedAt + (isCity ? 5_000 : townShiftMs));
        const riders = !isCity && drivers.size === 1 && travelInPairs();
        await Promise.all([drive(driver, random.int(-20, 20), random.int(-20, 20)), riders]);
      },
      request: () => travel(randomPoint()),
    },
    thirdParties: {
      phones: {
        offer: {
          run(input) {
            const ride = rides.get(input?.ride);
            const driver = drivers.get(input?.driver);
            if (ride && driver) receive({ ride, driver, at: world.now(), expiresAt: input.expiresAt });
            else fail('valid-offer', `The offer ${JSON.stringify(input)} names an unknown ride or driver.`);
          },
        },
      },
    },
    // A story waits for its own rides. In a scenario, the last rider may wait for 18 s and travel for 8 s.
    settleMs: isSearch ? 1_000 : 30_000,
    async audit() {
      const all = [...rides.values()];
      for (const ride of all.filter(isGranted)) checkProgress(ride);
      if (!hasFaults()) checkNearest(all.flatMap(firstOffers));
      await checkReleased(all);
      for (const ride of all) checkUnwanted(ride);
    },
  };
};

export default workload;
