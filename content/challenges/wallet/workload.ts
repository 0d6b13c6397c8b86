import { dayMs, longHistory, type Exchange, type Story, type Workload } from 'lockstep/lab';
import type { Amounts, Api, Payment, Refund, Status, ThirdParties, Webhook } from './api.ts';

/** Something that has happened. A design may show it at once, and must show it from `dueAt`. */
interface Fact {
  type: Webhook['type'] | 'refund-accepted';
  entry: Amounts | undefined;
  dueAt: number;
}

/** A payment or a refund, and what is known about it from outside. */
interface Transfer<Input extends Payment = Payment> {
  input: Input;
  /** In the order in which they happened. */
  facts: Fact[];
  /** A payment and its refunds share this list. */
  requests: Exchange[];
  isAtProvider?: boolean;
  onArrival?: () => void;
}

type Repayment = Transfer<Refund> & { isAccepted?: boolean };
type Sale = Transfer & { refunds: Repayment[] };

const accounts = ['provider', 'seller', 'fees', 'refunds'] as const;
const maxAttempts = 30;
const sendWithinMs = 10_000;

const sum = (numbers: number[]): number => numbers.reduce((total, each) => total + each, 0);
const centsOf = (transfers: Transfer[]): number => sum(transfers.map(({ input }) => input.cents));
const factOf = ({ facts }: Transfer, type: Fact['type']): Fact | undefined =>
  facts.find((fact) => fact.type === type);
const isDue = (fact: Fact | undefined, time: number): boolean => fact !== undefined && fact.dueAt < time;
const factsOf = (sale: Sale): Fact[] => [sale, ...sale.refunds].flatMap(({ facts }) => facts);

/** Equal amounts have equal descriptions. */
function describe(amounts: Amounts): string {
  const used = accounts.filter((account) => (amounts[account] ?? 0) !== 0);
  const lines = used.map((account) => `${account}: ${amounts[account]}`);
  return `\`{ ${lines.join(', ')} }\``;
}

function addFact(transfer: Transfer, type: Fact['type']): Fact {
  const { cents } = transfer.input;
  const fee = Math.round((cents * 3) / 100);
  const entries: Partial<Record<Fact['type'], Amounts>> = {
    succeeded: { provider: cents, seller: fee - cents, fees: -fee },
    disputed: { provider: -cents, seller: cents },
    'refund-accepted': { seller: cents, refunds: -cents },
    'refund-succeeded': { provider: -cents, refunds: cents },
    'refund-failed': { seller: -cents, refunds: cents },
  };
  const fact = { type, entry: entries[type], dueAt: Infinity };
  transfer.facts.push(fact);
  return fact;
}

/** Why the answer to a new refund is wrong, if it is. Facts that are not due yet allow either answer. */
function refundMistake(sale: Sale, repayment: Repayment, askedAt: number): string | undefined {
  const success = factOf(sale, 'succeeded');
  const dispute = factOf(sale, 'disputed');
  if (!repayment.isAccepted) {
    const rivals = sale.refunds.filter(
      (each) => each.isAccepted !== false && !isDue(factOf(each, 'refund-failed'), askedAt),
    );
    const left = sale.input.cents - centsOf(rivals);
    const isOwed = isDue(success, askedAt) && !dispute && repayment.input.cents <= left;
    return isOwed ? `was refused, although its payment had ${left} cents left` : undefined;
  }
  if (!success) return 'was accepted, although its payment had not succeeded';
  if (isDue(dispute, askedAt)) return 'was accepted, although its payment was disputed';
  const total = centsOf(sale.refunds.filter((each) => each.isAccepted && !factOf(each, 'refund-failed')));
  return total > sale.input.cents
    ? `brought the refunds to ${total} of the ${sale.input.cents} cents paid`
    : undefined;
}

const workload: Workload<Api, ThirdParties> = (world) => {
  const { random, scenario, isSearch } = world;
  const isRush = scenario === 'normal';
  const isFaultFree = isRush || scenario === 'in-order' || scenario === 'out-of-order';
  const limitMs = (isFaultFree ? 3_000 : 10_000) + world.graceMs;
  const sales = new Map<string, Sale>();
  const repayments = new Map<string, Repayment>();
  /** By idempotency key: when the provider forgets it. */
  const keys = new Map<string, number>();
  let webhookCount = 0;

  const salesOf = (seller: string): Sale[] =>
    [...sales.values()].filter(({ input }) => input.seller === seller);

  function newSale(seller = 'shop-1', cents = 1_250): Sale {
    const payment = `payment-${sales.size + 1}`;
    const sale = { input: { seller, payment, cents }, facts: [], requests: [], refunds: [] };
    sales.set(payment, sale);
    return sale;
  }

  function newRefund(sale: Sale, cents: number): Repayment {
    const input = { ...sale.input, refund: `refund-${repayments.size + 1}`, cents };
    const repayment = { input, facts: [], requests: sale.requests };
    repayments.set(input.refund, repayment);
    sale.refunds.push(repayment);
    return repayment;
  }

  async function untilAnswered({ requests }: Transfer, send: () => Promise<Exchange>): Promise<Exchange> {
    for (let attempt = 1; ; attempt += 1) {
      const answer = await send();
      requests.push(answer);
      if (answer.ok) return answer;
      if (attempt === maxAttempts) {
        world.fail('answered', `A request failed ${maxAttempts} times in a row.`, requests);
        return answer;
      }
      await world.sleep(500);
    }
  }

  function pay(sale: Sale): Promise<Exchange> {
    return untilAnswered(sale, () => world.call('pay', sale.input));
  }

  async function refund(sale: Sale, repayment: Repayment): Promise<Exchange> {
    const askedAt = world.now();
    const fact = factOf(repayment, 'refund-accepted') ?? addFact(repayment, 'refund-accepted');
    const answer = await untilAnswered(sale, () => world.call('refund', repayment.input));
    if (!answer.ok) return answer;
    const fail = (mistake: string): void =>
      world.fail('refund-limit', `A refund of ${repayment.input.cents} cents ${mistake}.`, sale.requests);
    if (!answer.output && repayment.isAccepted) fail('was accepted, but refused when it was repeated');
    else if (!answer.output && repayment.isAtProvider) fail('was refused, but the provider had got it');
    if (repayment.isAccepted) return answer;
    repayment.isAccepted = Boolean(answer.output);
    if (repayment.isAccepted) fact.dueAt = world.now() + limitMs;
    else repayment.facts = [];
    const mistake = refundMistake(sale, repayment, askedAt);
    if (mistake) fail(mistake);
    return answer;
  }

  /** The provider's side of a charge or a refund. */
  function receive(
    transfer: Transfer | undefined,
    call: Payment & { idempotencyKey?: string },
    cause: readonly Exchange[],
    ignoreAsRepeat: () => void,
  ): void {
    const { idempotencyKey: key, cents } = call;
    if (key && world.now() < (keys.get(key) ?? 0)) return ignoreAsRepeat();
    if (key) keys.set(key, world.now() + dayMs);
    if (!transfer || transfer.input.cents !== cents)
      return world.fail('sent-once', 'The provider got an ID or an amount that nobody had asked for.', cause);
    if (transfer.isAtProvider)
      world.fail('sent-once', `The provider tried to move the same ${cents} cents twice.`, [
        ...transfer.requests,
        ...cause,
      ]);
    transfer.isAtProvider = true;
    // The caller continues in an event of its own, after the provider's.
    void world.sleep(0).then(transfer.onArrival);
  }

  function expectAtProvider({ isAtProvider = false, input, requests }: Transfer): boolean {
    const kind = 'refund' in input ? 'refund' : 'payment';
    if (!isAtProvider)
      world.fail(
        'sent-once',
        `A ${kind} of ${input.cents} cents was accepted, but the provider did not carry it out.`,
        requests,
      );
    return isAtProvider;
  }

  /** Resolves as soon as the provider has the transfer, which may be before its request is answered. */
  async function reachesProvider(transfer: Transfer, request: Promise<Exchange>): Promise<boolean> {
    const arrival = new Promise<boolean>((resolve) => {
      transfer.onArrival = () => resolve(true);
    });
    const deadline = request.then(async ({ output }) => {
      if ('refund' in transfer.input && !output) return false;
      await world.sleep(sendWithinMs + world.graceMs);
      return expectAtProvider(transfer);
    });
    return Promise.race([arrival, deadline]);
  }

  async function deliver(transfer: Transfer, fact: Fact, afterMs = 0): Promise<void> {
    if (afterMs > 0) await world.sleep(afterMs);
    webhookCount += 1;
    const event = { id: `event-${webhookCount}`, type: fact.type, ...transfer.input } as Webhook;
    await untilAnswered(transfer, () => world.call('webhook', event));
    // A design may keep a dispute until it has heard of the success.
    while (fact.type === 'disputed' && factOf(transfer, 'succeeded')?.dueAt === Infinity)
      await world.sleep(100);
    fact.dueAt = Math.min(fact.dueAt, world.now() + limitMs);
  }

  /** The provider takes these steps, and sends their webhooks. */
  async function report(transfer: Transfer, ...types: Webhook['type'][]): Promise<void> {
    const facts = types.map((type) => addFact(transfer, type));
    if (isSearch || scenario === 'in-order') {
      for (const fact of facts) await deliver(transfer, fact);
      return;
    }
    const duplicates = facts.filter(() => random.chance(isRush ? 0.1 : 0.5));
    await Promise.all(
      [...facts, ...duplicates].map((fact) => deliver(transfer, fact, random.pick([0, 200, 600]))),
    );
  }

  async function payAndReport(sale: Sale, ...types: Webhook['type'][]): Promise<void> {
    const request = pay(sale);
    if (await reachesProvider(sale, request)) await report(sale, ...types);
    await request;
  }

  async function refundAndReport(
    sale: Sale,
    cents: number,
    type: Webhook['type'],
    afterMs = 0,
  ): Promise<void> {
    const repayment = newRefund(sale, cents);
    const request = refund(sale, repayment);
    if (!(await reachesProvider(repayment, request))) return;
    await world.sleep(afterMs);
    await report(repayment, type);
    await request;
  }

  async function readStatement(sale: Sale): Promise<void> {
    const { seller, payment } = sale.input;
    const read = await world.call('statement', { seller, payment });
    if (!read.ok) return;
    const evidence = [...sale.requests, read];
    const path = ['pending', ...sale.facts.map(({ type }) => type)] as Status[];
    const reached = sale.facts.findLastIndex((fact) => isDue(fact, read.sentAt)) + 1;
    if (!path.includes(read.output.status, reached))
      return world.fail(
        'status',
        `\`${payment}\` is shown as \`${read.output.status}\`, but it is \`${path.at(-1)}\`.`,
        evidence,
      );
    const unmatched = read.output.entries.map(describe);
    const dueFirst = factsOf(sale).sort(
      (a, b) => Number(isDue(b, read.sentAt)) - Number(isDue(a, read.sentAt)),
    );
    for (const fact of dueFirst) {
      if (!fact.entry) continue;
      const index = unmatched.indexOf(describe(fact.entry));
      if (index >= 0) unmatched.splice(index, 1);
      else if (isDue(fact, read.sentAt))
        return world.fail('posted-once', `\`${payment}\` lacks an entry ${describe(fact.entry)}.`, evidence);
    }
    if (unmatched.length > 0)
      world.fail('posted-once', `\`${payment}\` has a surplus entry ${unmatched[0]}.`, evidence);
  }

  async function readBalances(seller: string): Promise<void> {
    const read = await world.call('balances', { seller });
    if (!read.ok) return;
    const own = salesOf(seller);
    function fail(problem: string): void {
      const recent = own.slice(-20).flatMap(({ requests }) => requests);
      world.fail('balances', `In the ledger of \`${seller}\`, ${problem}.`, [...recent, read]);
    }
    const total = sum(accounts.map((account) => read.output[account] ?? 0));
    if (total !== 0) return fail(`the balances sum to ${total}`);
    // Adding up a long history for every read would slow the run down.
    if (seller === 'old-shop' && random.chance(0.95)) return;
    const facts = own.flatMap(factsOf);
    for (const account of accounts) {
      let least = 0;
      let most = 0;
      for (const fact of facts) {
        const cents = fact.entry?.[account] ?? 0;
        if (cents < 0 || isDue(fact, read.sentAt)) least += cents;
        if (cents > 0 || isDue(fact, read.sentAt)) most += cents;
      }
      const shown = read.output[account] ?? 0;
      const expected = least === most ? least : `between ${least} and ${most}`;
      if (shown < least || shown > most) return fail(`\`${account}\` is ${shown}, but should be ${expected}`);
    }
  }

  /** The life of one payment. Most are uneventful during the flash sale. */
  async function buy(sale: Sale): Promise<void> {
    if (isRush && random.chance(0.85)) return payAndReport(sale, 'succeeded');
    const steps: Webhook['type'][] = random.chance(0.4) ? ['authenticating'] : [];
    steps.push(random.chance(0.15) ? 'failed' : 'succeeded');
    if (steps.includes('succeeded') && random.chance(0.25)) steps.push('disputed');
    await payAndReport(sale, ...steps);
    await world.sleep(random.pick([0, limitMs + 1]));
    await readStatement(sale);
    const cents = Math.round(sale.input.cents * random.pick([0.3, 0.6]));
    const outcomes = random.shuffle<Webhook['type']>(['refund-succeeded', 'refund-failed']);
    await Promise.all(outcomes.map((type) => refundAndReport(sale, cents, type, 1_000)));
    if (steps.at(-1) === 'succeeded' && random.chance(0.2)) await report(sale, 'disputed');
  }

  /** For `setup`, where scheduled jobs run only when time is skipped. */
  async function loadSales(loaded: Sale[], ...types: Webhook['type'][]): Promise<void> {
    for (const sale of loaded) await pay(sale);
    await world.skip(1);
    for (const sale of loaded.filter(expectAtProvider))
      for (const type of types) await deliver(sale, addFact(sale, type));
  }

  async function loadHistory(seller: string, length: number): Promise<void> {
    const history = Array.from({ length }, () => newSale(seller, random.int(100, 9_000)));
    await loadSales(history, 'succeeded');
    await world.skip(dayMs);
    await readBalances(seller);
  }

  /** A story about a payment of €12.50 that has reached the provider and taken these steps. */
  function after(types: Webhook['type'][], play: (sale: Sale) => Promise<unknown>): Story {
    let sale: Sale;
    return {
      setup() {
        sale = newSale();
        return loadSales([sale], ...types);
      },
      play: () => play(sale),
    };
  }

  function raceWebhooks(transfer: Transfer, first: Fact, second = first): Promise<void> {
    // A design may refuse the first webhook until it has the second, so the second cannot wait for its answer.
    return world.race(() => Promise.all([deliver(transfer, first), deliver(transfer, second, 300)]));
  }

  const stories: Record<string, Story> = {
    'A payment succeeds at once': { play: () => world.race(() => payAndReport(newSale(), 'succeeded')) },
    'A success is reported twice': after([], (sale) => raceWebhooks(sale, addFact(sale, 'succeeded'))),
    'A success follows an authentication': after([], (sale) =>
      raceWebhooks(sale, addFact(sale, 'authenticating'), addFact(sale, 'succeeded')),
    ),
    'A dispute overtakes the success': after([], (sale) => {
      const success = addFact(sale, 'succeeded');
      return raceWebhooks(sale, addFact(sale, 'disputed'), success);
    }),
    'Two refunds compete for a payment': after(['succeeded'], (sale) => {
      const ask = (): Promise<void> => refundAndReport(sale, 700, 'refund-succeeded');
      return world.race(ask, ask);
    }),
    'A refund is requested twice': after(['succeeded'], (sale) => {
      const repayment = newRefund(sale, 700);
      const ask = (): Promise<Exchange> => refund(sale, repayment);
      return world.race(ask, ask);
    }),
    'A payment is disputed during a refund': after(['succeeded'], (sale) =>
      world.race(() =>
        Promise.all([
          refundAndReport(sale, 700, 'refund-failed'),
          deliver(sale, addFact(sale, 'disputed'), 300),
        ]),
      ),
    ),
    'A refund’s failure is reported twice': after(['succeeded'], async (sale) => {
      const repayment = newRefund(sale, 700);
      if (await reachesProvider(repayment, refund(sale, repayment)))
        await raceWebhooks(repayment, addFact(repayment, 'refund-failed'));
    }),
    'The ledger is read during a dispute': after(['succeeded'], async (sale) => {
      await refundAndReport(sale, 700, 'refund-succeeded');
      await world.sleep(limitMs + 1);
      await world.race(
        () => readBalances('shop-1'),
        () => report(sale, 'disputed'),
      );
      await readStatement(sale);
    }),
    'Two payments succeed while the balances are read': after([], async (sale) => {
      const other = newSale();
      await payAndReport(other);
      await world.race(
        () => report(sale, 'succeeded'),
        () => report(other, 'succeeded').then(() => readBalances('shop-1')),
      );
    }),
    'Workers get a batch of different webhooks': after(['succeeded'], async (sale) => {
      const other = newSale();
      await payAndReport(other);
      await world.withBusyWorkers(1_000, async () => {
        for (const fact of sale.facts) await deliver(sale, fact);
        await report(other, 'authenticating', 'succeeded');
        await report(sale, 'disputed');
      });
    }),
    'A refund is requested before the payment has an outcome': after([], async (sale) => {
      await refund(sale, newRefund(sale, 700));
      await report(sale, 'authenticating');
    }),
    'A payment is repeated after the provider has forgotten its key': {
      setup: () => loadHistory('shop-1', 1),
      play: () => world.race(() => Promise.all(salesOf('shop-1').map(pay))),
    },
    'A failed and a disputed payment are repeated a month later': {
      async setup() {
        await loadSales([newSale()], 'failed');
        await loadSales([newSale()], 'succeeded', 'disputed');
        await world.skip(31 * dayMs);
        for (const sale of sales.values()) await pay(sale);
      },
    },
    'A seller has a long history': { setup: () => loadHistory('shop-1', longHistory) },
    'A payment has many refunds, and everything is repeated a month later': {
      async setup() {
        const sale = newSale();
        await loadSales([sale], 'authenticating', 'succeeded');
        await world.skip(dayMs);
        for (let count = 0; count < 60; count += 1) await refund(sale, newRefund(sale, 20));
        await world.skip(1);
        for (const each of sale.refunds)
          await report(each, random.pick(['refund-succeeded', 'refund-failed']));
        await world.skip(31 * dayMs);
        await readBalances('shop-1');
        await pay(sale);
        for (const fact of sale.facts.toReversed()) await deliver(sale, fact);
        for (const each of sale.refunds) {
          await refund(sale, each);
          for (const outcome of each.facts.slice(1)) await deliver(each, outcome);
        }
        await readBalances('shop-1');
      },
    },
  };

  return {
    stories,
    async setup() {
      if (isRush) await loadHistory('old-shop', longHistory / 2);
    },
    arrivals: {
      pay(key) {
        const seller = isRush && random.chance(0.9) ? 'shop-1' : `shop-${key + 1}`;
        return buy(newSale(seller, 25 * random.int(4, 400)));
      },
      balances: (key) => readBalances(isRush && random.chance(0.85) ? 'old-shop' : `shop-${key + 1}`),
    },
    thirdParties: {
      provider: {
        charge: { run: (call, ...rest) => receive(sales.get(call.payment), call, ...rest) },
        refund: { run: (call, ...rest) => receive(repayments.get(call.refund), call, ...rest) },
      },
    },
    // In a scenario, a payment's refunds start up to one time limit after its webhooks.
    settleMs: isSearch ? 10_100 : 15_000 + 3 * limitMs,
    async audit() {
      const latest = [...sales.values()].slice(-60);
      for (const each of repayments.values()) {
        if (isDue(each.facts[0], world.now())) expectAtProvider(each);
        if (each.isAccepted === false && each.isAtProvider)
          world.fail('sent-once', 'The provider got a refund that had been refused.', each.requests);
      }
      for (const sale of latest) await readStatement(sale);
      for (const seller of new Set(latest.map(({ input }) => input.seller))) await readBalances(seller);
      // Exactly what is left of a payment can still be refunded.
      for (const sale of latest) {
        const refunded = sale.refunds.filter((each) => each.isAccepted && !factOf(each, 'refund-failed'));
        const left = sale.input.cents - centsOf(refunded);
        await refund(sale, newRefund(sale, left + 1));
        await refund(sale, newRefund(sale, left));
      }
    },
  };
};

export default workload;
