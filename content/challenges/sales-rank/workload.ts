import { hourMs, longHistory, nextNewYear, type Exchange, type Story, type Workload } from 'lockstep/lab';
import type { Api } from './api.ts';

interface Sale {
  quantity: number;
  /** From when every count must include it. It never has to if no request for it is acknowledged. */
  dueAt: number;
  requests: Exchange[];
  isInitial?: boolean;
}

interface Product {
  id: string;
  category: string;
  sales: Sale[];
  /** The units of all sales that have been sent, which no count may exceed. */
  sent: number;
}

interface Breach {
  message: string;
  /** The fewer sales a product has, the easier it is to see which one went wrong. */
  sales: number;
  evidence: Exchange[];
}

const usualMaxAgeMs = 3_000;
const maxResendMs = 500;
const lateResendMs = 2_500;
const settleMs = usualMaxAgeMs + 2 * maxResendMs;
const listLength = 10;
const smallCategories = ['games', 'garden', 'music', 'toys'];

const dueUnits = ({ sales }: Product, at: number): number =>
  sales.reduce((units, { quantity, dueAt }) => (dueAt < at ? units + quantity : units), 0);

const inUnits = (count: number): string => (count === 1 ? '1 unit' : `${count} units`);

const workload: Workload<Api> = (world) => {
  const { random, isSearch } = world;
  const maxAgeMs = usualMaxAgeMs + world.graceMs;
  const isLaunch = world.scenario === 'launch';
  const newId = (): string => random.uint32().toString(36).padStart(7, '0');
  const categoryAt = (index: number): string => smallCategories[index % smallCategories.length] as string;
  /** The most popular first. The order has nothing to do with the initial counts, so the lists change during a run. */
  const catalogueSize = world.scenario === 'normal' ? 2_000 : 300;
  const products = Array.from({ length: isSearch ? 0 : catalogueSize }, (_, index): Product => {
    const category = index % 4 === 3 ? categoryAt(Math.floor(index / 4)) : 'books';
    return { id: `p-${newId()}`, category, sales: [], sent: 0 };
  });
  const byId = new Map(products.map((product) => [product.id, product]));
  const productAt = (key: number): Product => products[key % products.length] as Product;
  /** The simplest breach of each invariant, which the audit reports. */
  const breaches = new Map<string, Breach>();

  /** `gap` is the number of units by which a count is wrong. The latest sales of that quantity are the first suspects. */
  function note(invariant: string, message: string, read: Exchange, sales: Sale[], gap = 0): void {
    if (sales.length >= (breaches.get(invariant)?.sales ?? Infinity)) return;
    const recent = sales.filter(({ isInitial }) => !isInitial).reverse();
    const suspects = recent.length > 0 ? recent : [...sales];
    suspects.sort((a, b) => Number(b.quantity === gap) - Number(a.quantity === gap));
    const evidence = [...suspects.flatMap(({ requests }) => requests), read];
    breaches.set(invariant, { message, sales: sales.length, evidence });
  }

  /** Returns the function that sends the sale, which can be called again. */
  function newSale(product: Product, quantity: number): () => Promise<void> {
    const sale: Sale = { quantity, dueAt: Infinity, requests: [] };
    const { id, category } = product;
    const saleId = isSearch ? `s-${newId()}` : `s-${newId()}${newId()}`;
    const input = { saleId, category, product: id, quantity };
    product.sales.push(sale);
    product.sent += sale.quantity;
    return async () => {
      const request = await world.call('recordSale', input);
      sale.requests.push(request);
      if (request.ok) sale.dueAt = Math.min(sale.dueAt, request.answeredAt + maxAgeMs);
    };
  }

  async function sell(product: Product, resendShare: number): Promise<void> {
    const send = newSale(product, random.int(1, 9));
    const sale = product.sales.at(-1) as Sale;
    const first = send();
    if (random.chance(resendShare)) {
      if (random.chance(0.5)) await world.sleep(random.int(1, maxResendMs));
      await send();
    }
    await first;
    // A design must remember an ID for longer than the next few hundred sales.
    if (resendShare === 0 || sale.dueAt === Infinity || !random.chance(0.03)) return;
    await world.sleep(lateResendMs);
    await send();
  }

  function checkCount(product: Product, units: number, read: Exchange): void {
    const { id, sales, sent } = product;
    const due = dueUnits(product, read.sentAt);
    if (units >= due && units <= sent) return;
    const shown = `The count of \`${id}\` was ${units}`;
    if (units > sent) {
      const message = `${shown}, although only ${inUnits(sent)} had been sold.`;
      note('never-twice', message, read, sales, units - sent);
    } else {
      const message = `${shown}, although sales of ${inUnits(due)} had been acknowledged more than 3 s earlier.`;
      const dueSales = sales.filter(({ dueAt }) => dueAt < read.sentAt);
      note('none-missing', message, read, dueSales, due - units);
    }
  }

  async function viewProduct(product: Product): Promise<void> {
    const read = await world.call('unitsSold', { category: product.category, product: product.id });
    if (!read.ok) return;
    if (Number.isInteger(read.output)) checkCount(product, read.output, read);
    else
      world.fail('none-missing', '`unitsSold` must return a whole number: 0 if there are no sales.', [read]);
  }

  async function viewList(category: string): Promise<void> {
    const read = await world.call('bestSellers', { category });
    if (!read.ok) return;
    const list = read.output;
    const fail = (problem: string): void =>
      world.fail('top-ten', `The list of \`${category}\` ${problem}.`, [read]);
    if (!Array.isArray(list) || !list.every((entry) => Number.isInteger(entry?.units)))
      return fail('must be an array of `{ product, units }`, with whole numbers of units');
    if (list.length > listLength) return fail(`has ${list.length} products instead of ten`);
    const listed = new Set<Product>();
    let lowest = Infinity;
    for (const { product: id, units } of list) {
      const product = byId.get(id);
      if (product?.category !== category) return fail(`has \`${id}\`, which is not in that category`);
      if (listed.has(product)) return fail(`has \`${id}\` twice`);
      if (units > lowest) return fail(`is out of order: a count of ${units} follows a count of ${lowest}`);
      checkCount(product, units, read);
      listed.add(product);
      lowest = units;
    }
    const isFull = list.length === listLength;
    const toBeat = isFull ? lowest : 0;
    for (const product of products) {
      if (product.sent <= toBeat || product.category !== category || listed.has(product)) continue;
      const due = dueUnits(product, read.sentAt);
      if (due <= toBeat) continue;
      const rest = isFull
        ? `Its tenth product has ${inUnits(lowest)}`
        : `It has ${list.length} of ten entries`;
      const message = `The list of \`${category}\` leaves out \`${product.id}\`, which had sold ${inUnits(due)} more than 3 s earlier. ${rest}.`;
      const dueSales = product.sales.filter(({ dueAt }) => dueAt < read.sentAt);
      return note('top-ten', message, read, dueSales);
    }
  }

  /** A job that takes a few sales at each tick needs longer for the initial ones. */
  function markInitial(): void {
    const dueAt = world.now() + settleMs + maxAgeMs;
    for (const sale of products.flatMap(({ sales }) => sales))
      Object.assign(sale, { dueAt, isInitial: true });
  }

  function named(id: string, category = 'books'): Product {
    const known = byId.get(id);
    if (known) return known;
    const product = { id, category, sales: [], sent: 0 };
    products.push(product);
    byId.set(id, product);
    return product;
  }

  const sellOnce = (id: string, quantity: number, category?: string): Promise<void> =>
    newSale(named(id, category), quantity)();

  async function look(id: string): Promise<void> {
    await viewProduct(named(id));
    await viewList('books');
  }

  async function lookWhenDue(id: string): Promise<void> {
    await world.sleep(maxAgeMs + 1);
    await look(id);
  }

  const stories: Record<string, Story> = {
    'A new product’s first sale is sent twice': {
      async play() {
        const send = newSale(named('atlas'), 2);
        await look('atlas');
        await world.race(send, () => Promise.all([send(), sellOnce('atlas', 5)]));
      },
    },
    'Two shoppers buy the same product': {
      setup: () => sellOnce('atlas', 1),
      async play() {
        await look('atlas');
        await world.race(
          () => sellOnce('atlas', 2),
          () => sellOnce('atlas', 4),
        );
        await lookWhenDue('atlas');
      },
    },
    'A product is sold while its count is read': {
      setup: () => sellOnce('atlas', 1),
      play: () =>
        world.race(
          () => look('atlas'),
          () => sellOnce('atlas', 2),
        ),
    },
    'Two products enter the top ten': {
      async setup() {
        for (let rank = 1; rank <= listLength; rank += 1) await sellOnce(`novel-${rank}`, 5);
        await sellOnce('atlas', 4);
      },
      async play() {
        await viewList('books');
        await world.race(
          () => sellOnce('atlas', 3),
          () => sellOnce('poems', 9),
        );
      },
    },
    'Workers get batches of repeated and new sales': {
      async play() {
        const counted = newSale(named('atlas'), 1);
        const twice = newSale(named('atlas'), 2);
        await counted();
        await world.sleep(maxAgeMs);
        await world.withBusyWorkers(500, async () => {
          for (const send of [counted, twice, twice]) await send();
          await sellOnce('atlas', 2);
          await sellOnce('poems', 2);
          await sellOnce('chess', 8, 'games');
          await sellOnce('atlas', 9);
        });
      },
    },
    'A flash sale takes a new product to the top': {
      async setup() {
        for (let rank = 1; rank <= listLength; rank += 1) await sellOnce(`novel-${rank}`, 300);
      },
      async play() {
        await viewList('books');
        await Promise.all(
          Array.from({ length: 160 }, (_, at) => world.sleep(3 * at).then(() => sellOnce('atlas', 2))),
        );
      },
    },
    'A large batch is sent again': {
      async play() {
        const sales = Array.from({ length: 120 }, () => newSale(named('atlas'), 1));
        for (let round = 0; round < 2; round += 1) {
          await world.withBusyWorkers(500, () =>
            Promise.all(sales.map((send, at) => world.sleep(3 * at).then(send))),
          );
          await world.sleep(maxAgeMs);
        }
      },
    },
    'A sale is sent again an hour and many sales later': {
      async setup() {
        const send = newSale(named('atlas'), 7);
        await send();
        for (let count = 0; count < longHistory; count += 1) await sellOnce('atlas', 1);
        await world.skip(hourMs - 60_000);
        await send();
        markInitial();
      },
    },
    'The best sellers are among many products': {
      async setup() {
        const ids = Array.from({ length: longHistory }, (_, index) => `book-${1_000 + index}`);
        for (const id of ids) await sellOnce(id, 1);
        // Their counts have one, two and three digits, and a limit on a scan would miss one end.
        const best = [...ids.slice(0, 3), ...ids.slice(-3)];
        for (const [rank, id] of best.entries())
          for (let count = 0; count < 2 ** rank; count += 1) await sellOnce(id, 7);
        markInitial();
      },
    },
    'Sales go on into a new year': {
      async setup() {
        await sellOnce('atlas', 1);
        await world.skip(nextNewYear(world.now()) - world.now() - 60_000);
        const send = newSale(named('atlas'), 2);
        await send();
        await world.skip(120_000);
        await send();
      },
      play: () => sellOnce('atlas', 4),
    },
  };

  return {
    stories,
    settleMs,
    async setup() {
      // One product in twenty is new, and so is the most popular one.
      const sold = products.filter((_, index) => index % 20 !== 0);
      for (const product of sold.sort((a, b) => (a.id < b.id ? -1 : 1))) await sell(product, 0);
      markInitial();
    },
    arrivals: {
      async recordSale(key) {
        const buyers = isLaunch && random.chance(0.3) ? 2 : 1;
        await Promise.all(Array.from({ length: buyers }, () => sell(productAt(key), isLaunch ? 0.25 : 0.05)));
      },
      unitsSold: (key) => viewProduct(productAt(key)),
      bestSellers: () => viewList(random.chance(0.6) ? 'books' : categoryAt(random.int(0, 3))),
    },
    async audit() {
      for (const category of ['books', ...smallCategories]) await viewList(category);
      for (const product of products.slice(0, 300)) await viewProduct(product);
      // A fault must not leave a product locked for good.
      if (isSearch) await sellOnce('atlas', 1);
      for (const [invariant, { message, evidence }] of breaches) world.fail(invariant, message, evidence);
    },
  };
};

export default workload;
