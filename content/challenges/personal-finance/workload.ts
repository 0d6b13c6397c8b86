import { dateOf, dayMs, nextNewYear, type Exchange, type Story, type Workload } from 'lockstep/lab';
import type { Api, BankTransaction, ThirdParties } from './api.ts';

/** A state of a purchase. The totals may show it at once, and must show it, or a later one, from `dueAt`. */
interface State<Value> {
  value: Value;
  dueAt: number;
  /** The syncs that were sent in this state, or the requests that chose this category. */
  requests: Exchange[];
  /** The syncs of a statement that had this entry, and of an older one without it that arrived later. */
  overtaken?: Exchange[];
}

interface Purchase {
  account: Account;
  date: string;
  /** At the bank: perhaps pending, and then posted. */
  entries: State<BankTransaction>[];
  /** The bank's category, and then each choice of the user. */
  categories: State<string>[];
}

type Statement = Awaited<ReturnType<ThirdParties['bank']['statement']>>;

interface Account {
  user: string;
  id: string;
  version: number;
  purchases: Purchase[];
  /** The newest statement that the bank has returned, and the syncs that led to it. */
  newest?: { statement: Statement; cause: readonly Exchange[] };
  /** The latest sync, and how many syncs have not yet led to a call to the bank. */
  synced?: Exchange;
  waiting: number;
  /** The times of the calls that no sync explains. */
  polls: number[];
}

const categories = ['food', 'rent', 'travel', 'toys', 'health', 'presents'];
const months = ['2025-12', '2026-01'] as const;
/** The run takes place on 15 January. */
const weekAgo = '2026-01-09';
const populations: Record<string, number> = { overlap: 30, 'bank-outage': 100, crashes: 100 };

const state = <Value>(value: Value, dueAt = Infinity): State<Value> => ({ value, dueAt, requests: [] });
const latest = <Value>(states: State<Value>[]): State<Value> => states.at(-1) as State<Value>;
const add = (numbers: number[]): number => numbers.reduce((sum, each) => sum + each, 0);
const euros = (cents: number): string => `€${(cents / 100).toFixed(2)}`;

/** What the bank has for any account that the learner syncs by hand. */
function examplePurchases(account: string): BankTransaction[] {
  const posted = { date: '2026-01-14', pending: false, replaces: null };
  return [
    { id: `${account}-1`, cents: 1_250, category: 'food', ...posted },
    { id: `${account}-2`, cents: 4_000, category: 'travel', ...posted },
  ];
}

/** The states that a request sent at `time` may see. */
function visible<Value>(states: State<Value>[], time: number): Value[] {
  const due = states.findLastIndex(({ dueAt }) => dueAt <= time);
  return states.slice(Math.max(0, due)).map(({ value }) => value);
}

/** The categories and amounts that a purchase may have. While it is being imported or moved, it may be absent. */
function outlook(purchase: Purchase, time: number): { possible: string[]; amounts: number[] } {
  const possible = visible(purchase.categories, time);
  const cents = visible(purchase.entries, time).map((entry) => entry.cents);
  const isCertain = possible.length === 1 && latest(purchase.entries).dueAt <= time;
  return { possible, amounts: isCertain ? cents : [0, ...cents] };
}

/** Every sum of one amount from each list. */
function sums(lists: number[][]): number[] {
  let found = [add(lists.map((list) => (list.length === 1 ? (list[0] as number) : 0)))];
  for (const list of lists.filter(({ length }) => length > 1))
    found = [...new Set(found.flatMap((sum) => list.map((cents) => sum + cents)))];
  return found;
}

function describe(allowed: number[]): string {
  const least = allowed.reduce((a, b) => Math.min(a, b));
  const most = allowed.reduce((a, b) => Math.max(a, b));
  return least === most
    ? euros(most)
    : `${euros(most)}, or as little as ${euros(least)} while changes are in progress`;
}

/** Looks for the purchase that explains a wrong total, and for the requests that show what happened to it. */
function diagnose(
  purchases: Purchase[],
  category: string | undefined,
  shown: number,
  allowed: number[],
  isSumRight: boolean,
): [invariant: string, cause: string, evidence: (Exchange | undefined)[]] {
  const suspects = purchases.filter(
    (each) => category === undefined || each.categories.some(({ value }) => value === category),
  );
  const name = ({ entries }: Purchase): string =>
    `the purchase \`${latest(entries).value.id}\` of ${euros(latest(entries).value.cents)}`;
  const offBy = (sign: number, among: Purchase[]): Purchase | undefined =>
    among.find(({ entries }) => entries.some(({ value }) => allowed.includes(shown - sign * value.cents)));
  const changed = suspects.filter((purchase) => isSumRight && purchase.categories.length > 1);
  const moved = offBy(1, changed) ?? offBy(-1, changed) ?? changed[0];
  if (moved) {
    const { value, requests: taps } = latest(moved.categories);
    const syncs = latest(moved.entries).requests;
    const next = syncs.find(({ sentAt }) => sentAt > (taps[0]?.sentAt ?? 0)) ?? syncs.at(-1);
    const isMovedTwice = offBy(value === category ? 1 : -1, [moved]) !== undefined;
    return [
      'category-kept',
      `The user had moved ${name(moved)} to ${value}.`,
      isMovedTwice ? taps : [taps[0], next],
    ];
  }
  const twice = offBy(1, suspects);
  const missing = offBy(-1, suspects);
  if (twice) {
    const [first = [], posted] = twice.entries.map(({ requests }) => requests);
    const cause = `It seems that ${name(twice)} is counted twice${posted ? ': as pending and as posted' : ''}.`;
    return ['counted-once', cause, posted ? [first.at(-1), posted[0]] : first.slice(0, 2)];
  }
  const outdated = suspects.find(({ entries: [pending, posted] }) => {
    return pending && posted && allowed.includes(shown - pending.value.cents + posted.value.cents);
  });
  const lost = missing ?? outdated;
  if (lost) {
    const { overtaken, requests } = latest(lost.entries);
    const cause = `It seems that ${name(lost)} ${missing ? 'is missing' : 'still has its pending amount'}.`;
    return overtaken
      ? ['matches-bank', `${cause} An older statement arrived after one that had it.`, overtaken]
      : ['matches-bank', cause, requests.slice(0, 2)];
  }
  // Several purchases are wrong, so the best guess is the latest syncs.
  const entries = suspects.map((each) => latest(each.entries));
  const syncs = [...new Set(entries.flatMap(({ requests }) => requests))].sort((a, b) => a.sentAt - b.sentAt);
  const last = syncs.at(-1);
  const evidence = syncs.filter(({ sentAt }) => last && sentAt > last.sentAt - 3_000);
  return [allowed.every((sum) => sum < shown) ? 'counted-once' : 'matches-bank', '', evidence];
}

const workload: Workload<Api, ThirdParties> = (world) => {
  const { random, scenario, isSearch } = world;
  const isTroubled = isSearch || scenario === 'bank-outage' || scenario === 'crashes';
  const limitMs = (isTroubled ? 15_000 : 3_000) + world.graceMs;
  /** Those of a story are short, because the learner reads them. They are in no order either. */
  let lastId = 0;
  function newId(prefix: string): string {
    lastId += 1;
    return isSearch
      ? prefix + ((lastId * 389) % 1_009)
      : prefix + random.uint32().toString(36) + random.int(10, 99);
  }
  const population = isSearch ? 2 : (populations[scenario] ?? 300);
  const users = Array.from({ length: population }, (): Account[] => {
    const user = newId('u');
    return [1, 2].map(() => ({ user, id: newId('a'), version: 0, purchases: [], waiting: 0, polls: [] }));
  });
  const accounts = new Map(users.flat().map((account) => [account.id, account]));
  const userAt = (key: number): Account[] => users[key % users.length] as Account[];
  /** The first date in a statement: the whole history until the first sync of the run. */
  let from = `${months[0]}-01`;
  const entriesOf = ({ purchases }: Account): State<BankTransaction>[] =>
    purchases.filter(({ date }) => date >= from).map(({ entries }) => latest(entries));
  const statements = new WeakMap<object, Statement>();

  function buy(account: Account, month: string, day: number, pending: boolean): void {
    const date = `${month}-${String(day).padStart(2, '0')}`;
    const cents = random.int(200, 20_000);
    const category = random.pick(categories);
    // Two coffees on one day differ only in their IDs.
    for (let count = !isSearch && random.chance(0.05) ? 2 : 1; count > 0; count -= 1) {
      const entry = state({ id: newId('t'), date, cents, category, pending, replaces: null });
      account.purchases.push({ account, date, entries: [entry], categories: [state(category, 0)] });
    }
    account.version += 1;
  }

  function post({ account, entries }: Purchase, tip: number): void {
    const { value } = latest(entries);
    const cents = value.cents + tip;
    entries.push(state({ ...value, id: newId('t'), cents, pending: false, replaces: value.id }));
    account.version += 1;
  }

  /** The bank posts some pending transactions, and usually adds a new one. */
  function spend(account: Account): void {
    for (const purchase of account.purchases) {
      if (!latest(purchase.entries).value.pending || random.chance(0.3)) continue;
      post(purchase, random.chance(0.5) ? random.int(50, 500) : 0);
    }
    if (random.chance(0.7)) buy(account, months[1], random.int(12, 15), random.chance(0.4));
  }

  async function sync(account: Account, withinMs = limitMs): Promise<void> {
    const entries = entriesOf(account);
    account.waiting += 1;
    const synced = await world.call('sync', { user: account.user, account: account.id });
    account.synced = synced;
    for (const entry of entries) {
      entry.requests.push(synced);
      if (synced.ok) entry.dueAt = Math.min(entry.dueAt, synced.answeredAt + withinMs);
    }
  }

  /** A sync explains one call at any time, and any number of calls while its import is not yet due. */
  function checkCall(account: Account): void {
    const { synced, waiting } = account;
    const now = world.now();
    account.waiting = Math.max(0, waiting - 1);
    if (isTroubled || waiting > 0 || !synced || now <= synced.answeredAt + limitMs) return;
    account.polls = [...account.polls.filter((at) => at > now - 10_000), now];
    if (account.polls.length <= 2) return;
    const seconds = (since = now): string => `${((now - since) / 1_000).toFixed(1)} s`;
    const message = `The bank was asked for account \`${account.id}\` ${account.polls.length} times in ${seconds(account.polls[0])}, although its last sync was ${seconds(synced.answeredAt)} ago.`;
    world.fail('no-polling', message, [synced]);
  }

  /** Notes which entries an older statement would undo, as evidence. */
  function deliver(account: Account, statement: Statement, cause: readonly Exchange[]): void {
    const { newest } = account;
    if (!newest || newest.statement.version <= statement.version) account.newest = { statement, cause };
    else if (cause.length > 0)
      for (const entry of entriesOf(account))
        if (
          newest.statement.transactions.includes(entry.value) &&
          !statement.transactions.includes(entry.value)
        )
          entry.overtaken = [...newest.cause, ...cause];
  }

  /** Changes a purchase whose import and earlier changes must be complete, so that the order is beyond doubt. */
  async function recategorise(purchase: Purchase | undefined, taps = 1, wanted?: string): Promise<void> {
    if (purchase && isSettled(purchase)) await move(purchase, taps, wanted);
  }

  /** Resolves to whether every request has succeeded. */
  async function move(purchase: Purchase, taps = 1, wanted?: string): Promise<boolean> {
    const { account, date } = purchase;
    const others = categories.filter((each) => each !== latest(purchase.categories).value);
    const category = wanted ?? random.pick(others);
    const choice = state(category);
    purchase.categories.push(choice);
    const input = {
      user: account.user,
      account: account.id,
      id: latest(purchase.entries).value.id,
      date,
      category,
    };
    choice.requests = await Promise.all(
      Array.from({ length: taps }, () => world.call('recategorise', input)),
    );
    const isAccepted = choice.requests.every(({ ok }) => ok);
    if (isAccepted) choice.dueAt = world.now() + limitMs;
    return isAccepted;
  }

  function isSettled({ entries, categories: choices }: Purchase): boolean {
    return (
      !latest(entries).value.pending && Math.max(latest(entries).dueAt, latest(choices).dueAt) <= world.now()
    );
  }

  /** Mostly a recent purchase, which later statements repeat. */
  function choose({ purchases }: Account): Purchase | undefined {
    const since = random.chance(0.8) ? weekAgo : '';
    const settled = purchases.filter((purchase) => purchase.date >= since && isSettled(purchase));
    return settled.length > 0 ? random.pick(settled) : undefined;
  }

  async function check(own: Account[], month: string): Promise<void> {
    const { user } = own[0] as Account;
    const read = await world.call('totals', { user, month });
    if (!read.ok) return;
    const { output, sentAt } = read;
    if (typeof output !== 'object' || !output || !Object.values(output).every(Number.isInteger))
      return world.fail(
        'matches-bank',
        '`totals` must return an object with whole cents for each category.',
        [read],
      );
    const purchases = own
      .flatMap((account) => account.purchases)
      .filter(({ date }) => date.startsWith(month));
    const outlooks = purchases.map((purchase) => outlook(purchase, sentAt));
    const allowedIn = (category: string): number[] =>
      sums(outlooks.filter(({ possible }) => possible.includes(category)).map(({ amounts }) => amounts));
    const total = add(Object.values(output));
    const allowedTotal = sums(outlooks.map(({ amounts }) => amounts));
    const wrong = [...new Set([...categories, ...Object.keys(output)])].find(
      (each) => !allowedIn(each).includes(output[each] ?? 0),
    );
    if (wrong === undefined && allowedTotal.includes(total)) return;
    const [shown, allowed] =
      wrong === undefined ? [total, allowedTotal] : [output[wrong] ?? 0, allowedIn(wrong)];
    const [invariant, cause, evidence] = diagnose(
      purchases,
      wrong,
      shown,
      allowed,
      allowedTotal.includes(total),
    );
    const facts = `User \`${user}\` sees ${euros(shown)} for ${wrong ?? 'all categories'} in ${month}, but has spent ${describe(allowed)}.`;
    world.fail(invariant, `${facts} ${cause}`.trim(), [
      ...evidence.filter((each) => each !== undefined),
      read,
    ]);
  }

  /** A second sync, of either account, and a double tap on a category, while an import is in progress. */
  async function interfere(own: Account[], account: Account): Promise<void> {
    await world.sleep(random.int(0, 60));
    const next = random.chance(0.7) ? account : random.pick(own);
    if (random.chance(0.7)) spend(next);
    const change = async (): Promise<void> => {
      await world.sleep(random.int(150, 400));
      await recategorise(choose(account), random.int(1, 2));
    };
    await Promise.all([sync(next), random.chance(0.4) && change()]);
  }

  const anna = userAt(0);
  const [current, savings] = anna as [Account, Account];
  const [bens] = userAt(1) as [Account];
  const look = (): Promise<void> => check(anna, months[1]);
  const first = (): Purchase => current.purchases[0] as Purchase;

  /** Imports a posted and a pending purchase, and one whose category Anna changes. From then on, statements cover a week. */
  async function open(): Promise<void> {
    buy(current, months[1], 13, false);
    buy(current, months[1], 14, true);
    buy(savings, months[1], 12, false);
    for (const account of accounts.values()) await sync(account, 3_000);
    // A scheduled job imports the whole history first.
    await world.skip(0);
    from = weekAgo;
    await recategorise(savings.purchases.at(-1));
  }

  /** The bank posts what is pending, with a tip, and adds a pending purchase. */
  function shopAndSync(account = current, month: string = months[1], day = 15): Promise<void> {
    for (const purchase of account.purchases) if (latest(purchase.entries).value.pending) post(purchase, 100);
    buy(account, month, day, true);
    return sync(account);
  }

  async function lookAfter(ms: number): Promise<void> {
    await world.sleep(ms);
    await look();
  }

  const stories: Record<string, Story> = {
    'An account is synced twice': {
      setup: open,
      async play() {
        await look();
        // The second sync waits, so that the first gets the older statement.
        await world.race(shopAndSync, () => world.sleep(50).then(() => shopAndSync()));
        await lookAfter(900);
      },
    },
    'Both accounts of a user are synced': {
      setup: open,
      play: () => world.race(shopAndSync, () => shopAndSync(savings)),
    },
    'An import ends while the totals are read': {
      setup: open,
      async play() {
        await world.race(look, shopAndSync);
        await lookAfter(limitMs + 1);
      },
    },
    'A category changes during an import': {
      setup: open,
      play: () =>
        world.race(() => Promise.all([shopAndSync(), world.sleep(700).then(() => recategorise(first()))])),
    },
    'An import runs during a double tap on a category': {
      setup: open,
      async play() {
        await look();
        await world.race(() => recategorise(first(), 2), shopAndSync);
      },
    },
    'A user corrects a category at once': {
      setup: open,
      play: () =>
        world.race(async () => {
          // A change that has failed may take effect at any time, so nothing can be said to follow it.
          if (await move(first())) await world.sleep(300).then(() => move(first()));
        }),
    },
    'A category is changed, and changed back': {
      setup: open,
      async play() {
        const [original] = first().categories as [State<string>];
        for (const category of [undefined, original.value, undefined, undefined]) {
          await recategorise(first(), 1, category);
          await shopAndSync();
          await lookAfter(limitMs + 1);
        }
      },
    },
    'Workers get a batch of changed and unchanged accounts': {
      setup: open,
      play: () =>
        world.withBusyWorkers(1_000, async () => {
          await sync(savings);
          await shopAndSync(bens);
          await recategorise(first());
          await shopAndSync();
          await shopAndSync(savings);
          await shopAndSync();
        }),
    },
    'A history of 14 months': {
      async setup() {
        from = '2024-12-01';
        for (let back = 13; back > 0; back -= 1) {
          const month = dateOf(Date.UTC(2026, -back)).slice(0, 7);
          const lastDay = new Date(Date.UTC(2026, 1 - back, 0)).getUTCDate();
          for (const account of anna)
            for (const day of [1, 9, 10, 15, 20, lastDay]) buy(account, month, day, false);
        }
        await open();
      },
      async play() {
        await recategorise(first());
        await shopAndSync();
      },
    },
    'A month with 120 purchases': {
      async setup() {
        for (const account of anna)
          for (let count = 0; count < 60; count += 1) buy(account, months[1], random.int(1, 14), false);
        await open();
      },
      async play() {
        for (const purchase of current.purchases.slice(0, 25)) await recategorise(purchase);
        await shopAndSync();
      },
    },
    'A purchase on New Year’s Eve is posted in January': {
      async setup() {
        await open();
        await shopAndSync();
        post(current.purchases.at(-1) as Purchase, 0);
        await sync(current);
        await world.skip(nextNewYear(world.now()) - world.now() - dayMs / 2);
        from = '2026-12-25';
        await shopAndSync(current, '2026-12', 31);
        await world.skip(2 * dayMs);
        from = '2026-12-27';
      },
      play: () => shopAndSync(current, '2027-01', 1),
    },
  };

  /** The months in which a user has spent something, and those of a scenario. */
  function monthsOf(own: Account[]): Set<string> {
    const dates = own.flatMap(({ purchases }) => purchases.map(({ date }) => date));
    return new Set([...months, ...dates.map((date) => date.slice(0, 7))]);
  }

  return {
    stories,
    async setup() {
      for (const account of accounts.values()) {
        for (let i = 0; i < 5; i += 1) buy(account, months[0], random.int(1, 31), false);
        for (let i = 0; i < 3; i += 1) buy(account, months[1], random.int(1, 8), false);
        for (let i = 0; i < 4; i += 1)
          buy(account, months[1], random.int(9, 15), i === 0 && random.chance(0.4));
        await sync(account, 3_000);
      }
    },
    arrivals: {
      async sync(key) {
        const own = userAt(key);
        const account = random.pick(own);
        from = weekAgo;
        spend(account);
        const isImpatient = random.chance(scenario === 'overlap' ? 0.8 : 0.05);
        await Promise.all([sync(account), isImpatient && interfere(own, account)]);
        if (scenario === 'normal' && random.chance(0.9)) return;
        await world.sleep(limitMs + 1);
        await check(own, months[1]);
      },
      totals: (key) => check(userAt(key), months[random.chance(0.9) ? 1 : 0]),
      async recategorise(key) {
        const purchase = choose(random.pick(userAt(key)));
        await recategorise(purchase);
        await world.sleep(limitMs + 1);
        if (purchase) await check(userAt(key), purchase.date.slice(0, 7));
        if (!isTroubled && random.chance(0.5)) await recategorise(purchase);
      },
    },
    thirdParties: {
      bank: {
        statement: {
          // The bank reads the account when it is called, so a slow call returns an old statement.
          size(input) {
            const account = accounts.get(input?.account);
            if (!account) return 1;
            checkCall(account);
            const transactions = entriesOf(account).map(({ value }) => value);
            statements.set(input, { version: account.version, from, transactions });
            return 1;
          },
          run(input, cause) {
            if (world.isManual) return { version: 1, from, transactions: examplePurchases(input?.account) };
            const account = accounts.get(input?.account);
            const statement = statements.get(input);
            if (account && statement) deliver(account, statement, cause);
            return statement ?? { version: 0, from, transactions: [] };
          },
        },
      },
    },
    settleMs: isSearch ? limitMs : isTroubled ? limitMs + 2_000 : 2 * limitMs + 2_000,
    async audit() {
      for (const own of users.slice(0, 100)) for (const month of monthsOf(own)) await check(own, month);
    },
  };
};

export default workload;
