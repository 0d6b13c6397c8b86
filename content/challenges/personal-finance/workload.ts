import type { Workload } from 'lockstep/lab';
import type { Api, ThirdParties } from './api.ts';
import { createBank } from './workload/bank.ts';
import { edgeCases } from './workload/edge-cases.ts';
import { extremes } from './workload/extremes.ts';
import { latest, months, weekAgo, type Account } from './workload/model.ts';
import { races } from './workload/races.ts';
import { createRequests } from './workload/requests.ts';
import { checkTotals } from './workload/totals.ts';

/** The months in which a user has spent something, and those of a scenario. */
function monthsOf(own: Account[]): Set<string> {
  const dates = own.flatMap(({ purchases }) => purchases.map(({ date }) => date));
  return new Set([...months, ...dates.map((date) => date.slice(0, 7))]);
}

const workload: Workload<Api, ThirdParties> = (world) => {
  const { random, scenario, isSearch } = world;
  const bank = createBank(world);
  const { isTroubled, limitMs, users, accounts, userAt, startStatementsAt, buy, spend } = bank;
  const { sync, recategorise, move, choose } = createRequests(world, bank);
  const check = (own: Account[], month: string): Promise<void> => checkTotals(world, own, month);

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

  /** A request must succeed in the audit. Otherwise, a design that always rejects it would pass. */
  async function repeatFailedRequests(): Promise<void> {
    const all = users.flat();
    for (const account of all) if (account.synced?.ok === false) await sync(account);
    for (const purchase of all.flatMap(({ purchases }) => purchases)) {
      const { value, requests } = latest(purchase.categories);
      if (requests.some(({ ok }) => !ok)) await move(purchase, 1, value);
    }
  }

  return {
    stories: { ...races(world, bank), ...edgeCases(world, bank), ...extremes(world, bank) },
    anyOrder: true,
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
        startStatementsAt(weekAgo);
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
    thirdParties: { bank: { statement: bank.getStatement } },
    settleMs: isSearch ? limitMs : isTroubled ? limitMs + 2_000 : 2 * limitMs + 2_000,
    async audit() {
      for (const own of isSearch ? users : users.slice(0, 100))
        for (const month of monthsOf(own)) await check(own, month);
      if (isSearch) await repeatFailedRequests();
    },
  };
};

export default workload;
