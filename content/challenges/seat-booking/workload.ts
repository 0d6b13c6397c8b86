import { dayMs, type Exchange, type Story, type Workload } from 'lockstep/lab';
import type { Api, Order, Section, ThirdParties } from './api.ts';

/** A section, and for each of its seats the fans who have asked for it. */
type Block = { id: Section; fansOf: Fan[][] };

/** An order, and what is known about it from outside. */
interface Fan {
  input: Order;
  block: Block;
  card: string;
  isDeclined: boolean;
  firstHoldAt?: number;
  hasCheckedOut?: boolean;
  /** Set if its charge is slow. That ends at `chargedAt`, however often it is repeated. */
  slowMs?: number;
  chargedAt?: number;
  charges: { euros: number; isRefunded: boolean }[];
  requests: Exchange[];
  /** The first answers that granted its hold and confirmed its booking, and the last that refused its checkout. */
  held?: Exchange;
  booked?: Exchange;
  refused?: Exchange;
  /** The first checkout to end. If it failed, a worker may have finished it. */
  firstCheckout?: Exchange;
  /** It certainly has its hold until `keepsUntil`. It may have its seats until `freeAt`, or while a request is `open`. */
  keepsUntil: number;
  freeAt: number;
  open: number;
}

const seatNumbers = Array.from({ length: 100 }, (_, index) => index + 1);
const holdMs = 3_000;
const price = 50;
/** The provider's usual latency, as in challenge.yaml. */
const chargeMs = 200;
const slowChargeMs = 7_000;
/** The 1.5 s of the invariants, and the time that it takes to fill a cache. */
const usualStaleMs = 1_800;

const nameOf = ({ id }: Block, seat: number | string): string =>
  `seat ${seat} in ${id.section} of \`${id.event}\``;
const paymentsOf = ({ charges }: Fan): number[] =>
  charges.flatMap((each) => (each.isRefunded ? [] : each.euros));
const isBefore = (request: Exchange | undefined, time: number): boolean =>
  (request?.answeredAt ?? time) < time;
const mayHave = ({ open, freeAt }: Fan, since: number): boolean => open > 0 || freeAt >= since;
const latestOf = (fans: readonly Fan[]): Exchange[] =>
  fans.slice(-2).flatMap(({ requests }) => requests.slice(-1));

const workload: Workload<Api, ThirdParties> = (world) => {
  const { random, scenario, isSearch } = world;
  const staleMs = usualStaleMs + world.graceMs;
  const [isRush, hasRepeats, hasCrashes] = ['normal', 'lost-responses', 'crashes'].map(
    (id) => id === scenario,
  );
  const isTroubled = (): boolean => hasCrashes === true || world.faults.length > 0;
  /** A design may keep its holds in a cache. */
  const keptUntil = (fan: Fan): number => (world.faults.includes('cache-loss') ? 0 : fan.keepsUntil);
  let lastId = 0;
  /** Those of a story are short, because the learner reads them. */
  function newId(prefix: string): string {
    lastId += 1;
    return isSearch
      ? `${prefix}-${lastId}`
      : `${prefix}-${random.uint32().toString(36)}${random.int(10, 99)}`;
  }
  const addEvent = (event: string, length: number): Block[] =>
    Array.from({ length }, (_, index) => ({ id: { event, section: `A${index + 1}` }, fansOf: [] }));
  // With this name, the sections hash evenly to the usual numbers of shards.
  const stadium = addEvent('big-concert', isRush ? 50 : hasCrashes ? 20 : 12);
  const clubCount = isRush ? 5 : Number(!isSearch);
  const clubs = Array.from({ length: clubCount }, () => addEvent(newId('club'), 2)).flat();
  /** The sections that are on sale. */
  const blocks: Block[] = [];
  const fans: Fan[] = [];
  /** By card: the latest order that it pays for. */
  const payers = new Map<string, Fan>();
  const results = new Map<string, string | null>();
  const charges = new Map<string, Fan['charges'][number]>();

  async function putOnSale(added: readonly Block[]): Promise<void> {
    blocks.push(...added);
    for (const { id } of added) await world.call('addSection', id);
  }

  function newFan(block: Block, seats: number[], usedCard?: string): Fan {
    const input = { ...block.id, order: newId('order'), seats };
    const card = usedCard ?? newId('card');
    const known = { charges: [], requests: [], keepsUntil: 0, freeAt: 0, open: 0 };
    const fan: Fan = { input, block, card, isDeclined: !isSearch && random.chance(0.08), ...known };
    for (const seat of seats) (block.fansOf[seat] ??= []).push(fan);
    fans.push(fan);
    payers.set(card, fan);
    return fan;
  }

  const rivalsOf = (fan: Fan): { seat: string; rival: Fan }[] =>
    fan.input.seats.flatMap((seat) =>
      (fan.block.fansOf[seat] ?? []).flatMap((rival) =>
        rival === fan ? [] : { seat: nameOf(fan.block, seat), rival },
      ),
    );

  /** Only the audit can tell what a request without an answer has done. */
  async function send<Output>(fan: Fan, request: Promise<Exchange<Output>>): Promise<Exchange<Output>> {
    fan.open += 1;
    const answer = await request;
    if (answer.ok) fan.open -= 1;
    fan.requests.push(answer);
    fan.freeAt = Math.max(fan.freeAt, answer.answeredAt);
    return answer;
  }

  async function hold(fan: Fan): Promise<boolean> {
    fan.firstHoldAt ??= world.now();
    const answer = await send(fan, world.call('hold', fan.input));
    if (!answer.ok) return false;
    const { sentAt, answeredAt, output } = answer;
    const rivals = rivalsOf(fan);
    // An attempt that crashed may have held some seats, even if the next one is refused.
    if (output === true || isTroubled()) fan.freeAt = Math.max(fan.freeAt, answeredAt + holdMs);
    // Nobody waits for the answer to a hold that a checkout has overtaken.
    if (fan.hasCheckedOut) return false;
    if (output !== true) {
      const others = [...new Set(rivals.map(({ rival }) => rival))].sort((a, b) => a.freeAt - b.freeAt);
      const message = `A hold on ${nameOf(fan.block, fan.input.seats.join(', seat '))} was refused, although no other order was in its way.`;
      if (!others.some((other) => mayHave(other, sentAt - staleMs)))
        world.fail('free-seat', message, fan.held ? [fan.held, answer] : [...latestOf(others), answer]);
      return false;
    }
    fan.held ??= answer;
    if (!hasCrashes) fan.keepsUntil = fan.firstHoldAt + holdMs - 1;
    for (const { seat, rival } of rivals) {
      if (rival.booked && rival.booked.answeredAt < sentAt)
        world.fail('sold-once', `An order was given a hold on ${seat}, which was sold.`, [
          rival.booked,
          answer,
        ]);
      else if (rival.held && answeredAt < Math.min(keptUntil(rival), keptUntil(fan)))
        world.fail('exclusive-hold', `Two orders held ${seat} at the same time.`, [rival.held, answer]);
    }
    return true;
  }

  async function checkout(fan: Fan): Promise<boolean> {
    fan.hasCheckedOut = true;
    if (fan.isDeclined) fan.keepsUntil = 0;
    const answer = await send(fan, world.call('checkout', { ...fan.input, card: fan.card }));
    const firstCheckout = (fan.firstCheckout ??= answer);
    // After a failure, a recovery job may cancel the order, or release its seats only later.
    if (!answer.ok) fan.keepsUntil = 0;
    if (isTroubled() || answer.output === 'booked') fan.freeAt = Infinity;
    if (!answer.ok) return false;
    const { sentAt, answeredAt, output } = answer;
    if (output === 'booked') {
      fan.booked ??= answer;
      for (const { seat, rival } of rivalsOf(fan))
        if (rival.booked)
          world.fail('sold-once', `Two orders were sold ${seat}.`, [rival.booked, firstCheckout, answer]);
      return true;
    }
    fan.refused = answer;
    const buyers = rivalsOf(fan).filter(({ rival }) => rival.booked ?? paymentsOf(rival).length > 0);
    const rivalSale = buyers.at(-1)?.rival.firstCheckout ?? [];
    if (output !== 'expired' && !(output === 'declined' && fan.isDeclined))
      world.fail(
        'paid-once',
        `A checkout answered ${JSON.stringify(output)}, but the provider had not declined its card.`,
        [answer],
      );
    else if (fan.booked && fan.booked.answeredAt < sentAt)
      world.fail(
        'paid-once',
        `An order was booked, but its repeated checkout answered \`${output}\`.`,
        [fan.booked, rivalSale, answer].flat(),
      );
    else if (fan.held && answeredAt < keptUntil(fan)) {
      const message = `A checkout answered \`expired\` only ${Math.round(answeredAt - fan.held.sentAt)} ms after its hold.`;
      world.fail('exclusive-hold', message, [rivalSale, fan.held, answer].flat());
    }
    return true;
  }

  /** `isFinal`: every order has had time to settle, so a seat is taken exactly if it has been bought. */
  async function readMap(block: Block, isFinal = false): Promise<void> {
    const map = await world.call('seatMap', block.id);
    if (!map.ok) return;
    const free = new Set(map.output);
    const since = map.sentAt - staleMs;
    if (free.size < map.output.length || map.output.some((seat) => seatNumbers[seat - 1] !== seat))
      return world.fail('seat-map', 'A seat map must list numbers from 1 to 100, each at most once.', [map]);
    const has = (fan: Fan): boolean =>
      isBefore(fan.booked, since) ||
      (isFinal ? paymentsOf(fan).length > 0 : isBefore(fan.held, since) && map.answeredAt < keptUntil(fan));
    const mightHave = (fan: Fan): boolean => (isFinal ? has(fan) : mayHave(fan, since));
    const seat = seatNumbers.find((each) =>
      free.has(each) ? block.fansOf[each]?.some(has) : !block.fansOf[each]?.some(mightHave),
    );
    if (seat === undefined) return;
    const name = nameOf(block, seat);
    const isFree = free.has(seat);
    const suspects = (block.fansOf[seat] ?? []).filter((fan) => !isFree || has(fan));
    const unfinished = suspects.filter((fan) => isFinal && fan.hasCheckedOut && !fan.booked);
    if (unfinished.length > 0) {
      const outcome = isFree
        ? 'is on sale, although it has been paid for'
        : 'is taken, although nobody has paid for it';
      return world.fail('paid-once', `An order was left half done: ${name} ${outcome}.`, [
        ...latestOf(unfinished),
        map,
      ]);
    }
    const state = isFree ? 'free, although it had been taken' : 'taken, although it had been free';
    const earlier = isFree
      ? suspects.flatMap(({ booked, held }) => booked ?? held ?? [])
      : latestOf(suspects);
    world.fail('seat-map', `A map showed ${name} as ${state} for over 1.5 s.`, [...earlier, map]);
  }

  function checkPayment(fan: Fan): void {
    const paid = paymentsOf(fan);
    const due = price * fan.input.seats.length;
    const fail = (message: string, earlier: Exchange[] = []): void =>
      world.fail('paid-once', message, [...earlier, ...fan.requests.slice(earlier.length - 3)]);
    const other = rivalsOf(fan).find(({ rival }) => paymentsOf(rival).length > 0);
    if (paid.length > 1) fail(`One order led to ${paid.length} charges to its card.`);
    else if (paid.length === 0)
      return fan.booked && fail('An order was booked, but it has not been paid for.');
    else if (paid[0] !== due) fail(`An order for €${due} was charged €${paid[0]}.`);
    else if (fan.booked) return;
    else if (fan.refused)
      fail(
        `A checkout answered \`${String(fan.refused.output)}\`, but its card was charged and never refunded.`,
      );
    else if (other) fail(`Two orders have paid for ${other.seat}.`, latestOf([other.rival]));
  }

  async function pay(fan: Fan, afterMs: number): Promise<void> {
    await world.sleep(afterMs);
    const isAnswered = await checkout(fan);
    const comesBack = isAnswered ? hasRepeats && random.chance(0.25) : !hasCrashes || random.chance(0.3);
    if (!comesBack) return;
    await world.sleep(random.int(100, holdMs));
    await checkout(fan);
  }

  /** Another fan wants some seats after a while, and pays promptly. Most of these come when traffic is light. */
  async function compete({ block }: Fan, seats: number[], afterMs: number): Promise<void> {
    if (isRush && random.chance(0.85)) return;
    await world.sleep(afterMs);
    const rival = newFan(block, seats);
    if (await hold(rival)) await pay(rival, random.int(300, 600));
  }

  async function shop(fan: Fan): Promise<unknown> {
    const { seats } = fan.input;
    const one = [random.pick(seats)];
    if (!(await hold(fan))) return compete(fan, one, staleMs + 200);
    const habit = random.float();
    if (habit < 0.12) return compete(fan, one, holdMs + staleMs + 200);
    // The hold expires during the payment, or before it.
    if (habit < 0.3)
      return Promise.all([pay(fan, holdMs + (habit < 0.24 ? -120 : 200)), compete(fan, one, holdMs)]);
    // A slow charge outlasts any grace period that `free-seat` allows.
    if (hasRepeats && habit < 0.36) fan.slowMs = slowChargeMs;
    if (fan.slowMs) return Promise.all([pay(fan, 400), compete(fan, one, slowChargeMs - 1_000)]);
    if (habit < 0.4) return Promise.all([pay(fan, 400), compete(fan, one, holdMs + staleMs + 200)]);
    if (hasRepeats && habit < 0.5) await hold(fan);
    if (hasRepeats && habit > 0.92) return Promise.all([pay(fan, 300), pay(fan, random.int(300, 400))]);
    return pay(fan, random.int(100, 900));
  }

  const [section] = stadium as [Block];
  const sellOneSection = (): Promise<void> => putOnSale([section]);

  async function buy(fan: Fan): Promise<boolean> {
    return (await hold(fan)) && checkout(fan);
  }

  async function buyLater(seats: number[], afterMs: number): Promise<boolean> {
    await world.sleep(afterMs);
    return buy(newFan(section, seats));
  }

  /** A fan has held two seats for a while, and what follows meets the faults. */
  const afterHold = (heldMs: number, play: (fan: Fan) => Promise<unknown>): Story => ({
    setup: sellOneSection,
    async play() {
      const fan = newFan(section, [9, 10]);
      await hold(fan);
      await world.sleep(heldMs);
      await play(fan);
    },
  });

  const stories: Record<string, Story> = {
    'A section is put on sale': {
      async play() {
        await world.race(async () => {
          for (let attempt = 0; attempt < 3 && blocks.length === 0; attempt += 1) {
            const added = await world.call('addSection', section.id);
            if (added.ok) blocks.push(section);
            await world.sleep(world.graceMs);
          }
        });
      },
    },
    'Two fans want the same seat': {
      setup: sellOneSection,
      play: () =>
        world.race(
          () => buy(newFan(section, [1, 2])),
          () => buy(newFan(section, [2, 3])),
        ),
    },
    'A hold is sent twice': {
      setup: sellOneSection,
      async play() {
        const fan = newFan(section, [1, 2]);
        await world.race(
          () => hold(fan),
          () => buy(fan),
        );
        await hold(fan);
      },
    },
    'A fan walks away': {
      setup: sellOneSection,
      async play() {
        await world.race(
          () => hold(newFan(section, [1, 2])),
          () => hold(newFan(section, [3])),
        );
        await world.sleep(holdMs + staleMs + 100);
        await readMap(section);
      },
    },
    'Two fans want a seat whose hold has expired': afterHold(holdMs + 50, () =>
      world.race(
        () => buyLater([10], 0),
        () => buyLater([10, 11], 0),
      ),
    ),
    'A map is read during a sale': afterHold(100, async (fan) => {
      await world.race(
        () => readMap(section),
        () => checkout(fan),
      );
      await world.sleep(staleMs + 100);
      await readMap(section);
    }),
    'A fan pays at the last moment': afterHold(holdMs - 100, (fan) => {
      fan.slowMs = 450;
      return world.race(() => Promise.all([checkout(fan), buyLater([10], 130)]));
    }),
    'A fan pays twice': afterHold(300, (fan) =>
      world.race(
        () => checkout(fan),
        () => checkout(fan),
      ),
    ),
    'A card is declined, and another fan buys the seats': afterHold(holdMs - 500, async (fan) => {
      fan.isDeclined = true;
      await world.race(
        () => checkout(fan),
        async () => (await buyLater([9, 10], 600)) || buyLater([9, 10], 1_000),
      );
      await checkout(fan);
    }),
    'A fan pays at the last moment, and asks again too late': afterHold(holdMs - 100, (fan) =>
      world.race(
        () => checkout(fan),
        () => world.sleep(700).then(() => checkout(fan)),
      ),
    ),
    'A card is declined twice as its hold ends': afterHold(holdMs - 100, (fan) => {
      fan.isDeclined = true;
      return world.race(
        () => checkout(fan),
        () => checkout(fan).then(() => buyLater([9, 10], 100)),
      );
    }),
    'A charge outlasts its hold': afterHold(400, (fan) => {
      fan.slowMs = slowChargeMs;
      return world.race(() => Promise.all([checkout(fan), buyLater([10], slowChargeMs - 1_500)]));
    }),
    'One card pays for two orders': {
      setup: sellOneSection,
      async play() {
        const first = newFan(section, [1, 2]);
        await buy(first);
        await world.sleep(10_000);
        await buy(newFan(section, [3, 4], first.card));
      },
    },
    'Old requests arrive a month after the sale': {
      async setup() {
        await sellOneSection();
        const fan = newFan(section, [99, 100]);
        await buy(fan);
        await world.skip(30 * dayMs);
        await hold(newFan(section, [100]));
        await hold(fan);
        await checkout(fan);
      },
    },
    'Seats with similar names sell out': {
      async setup() {
        // Seat 11 in A1 is not seat 1 in A11, and A1 is in every event.
        const similar = [section, stadium[10] as Block, ...addEvent('big-concert-2', 1)];
        await putOnSale(similar);
        for (const seat of seatNumbers) for (const block of similar) await buy(newFan(block, [seat]));
      },
    },
    'Workers get a batch of different orders': {
      setup: sellOneSection,
      async play() {
        const [paid, declined, late, gone] = [1, 2, 3, 4].map((seat) => newFan(section, [seat])) as [
          Fan,
          Fan,
          Fan,
          Fan,
        ];
        declined.isDeclined = true;
        await world.withBusyWorkers(1_000, async () => {
          await Promise.all([buy(declined), buy(paid)]);
          await Promise.all([checkout(paid), buy(late), hold(gone)]);
        });
      },
    },
  };

  return {
    stories,
    async setup() {
      await putOnSale([...stadium, ...clubs]);
    },
    arrivals: {
      async seatMap(key) {
        // The scenarios with faults are about the orders, so they need fewer maps.
        if (!(hasRepeats || hasCrashes) || random.chance(0.3))
          await readMap(blocks[key % blocks.length] as Block);
      },
      async hold() {
        const first = random.int(1, 97);
        const length = random.int(1, 4);
        const seats = seatNumbers.slice(first - 1, first - 1 + length);
        const fan = newFan(random.pick(random.chance(0.9) ? stadium : clubs), seats);
        const overlap = seats.map((seat) => (first > 1 && length > 1 ? seat - 1 : seat));
        await Promise.all([shop(fan), random.chance(0.3) && compete(fan, overlap, random.int(0, 3))]);
      },
    },
    thirdParties: {
      payments: {
        charge: {
          size(input) {
            const fan = payers.get(input?.card);
            if (!fan?.slowMs) return 1;
            fan.chargedAt ??= world.now() + fan.slowMs;
            return Math.max(1, (fan.chargedAt - world.now()) / chargeMs);
          },
          run({ card, euros, idempotencyKey: key }, _, ignoreAsRepeat) {
            if (key !== undefined && results.has(key)) {
              ignoreAsRepeat();
              return results.get(key) ?? null;
            }
            const fan = payers.get(card);
            const charge = { euros, isRefunded: false };
            const isAccepted = world.isManual ? card !== 'declined' : fan && !fan.isDeclined;
            const id = isAccepted ? newId('charge') : null;
            if (fan && id) fan.charges.push(charge);
            if (id) charges.set(id, charge);
            if (key !== undefined) results.set(key, id);
            return id;
          },
        },
        refund: { run: ({ charge }) => void Object.assign(charges.get(charge) ?? {}, { isRefunded: true }) },
      },
    },
    // In a scenario, the last fan sends a request about 10 s after the last arrival.
    settleMs: isSearch ? 10_000 : 25_000,
    async audit() {
      const all = [...fans];
      for (const fan of all) checkPayment(fan);
      for (const block of blocks) await readMap(block, true);
      const paid = new Set(all.filter((fan) => paymentsOf(fan).length > 0));
      for (const fan of all)
        Object.assign(fan, { open: 0, freeAt: paid.has(fan) || fan.booked ? Infinity : 0 });
      // A fan who has paid gets the tickets by asking again, at no further cost.
      for (const fan of paid) {
        if ((fan.booked && !hasRepeats && !isSearch) || paymentsOf(fan).length > 1) continue;
        await checkout(fan);
        checkPayment(fan);
      }
      for (const { block, input } of random.shuffle(all).slice(0, 100))
        await hold(newFan(block, input.seats));
    },
  };
};

export default workload;
