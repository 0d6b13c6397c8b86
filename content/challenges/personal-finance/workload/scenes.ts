/** Anna's accounts, and the steps of which the stories are made. */
import type { World } from 'lockstep/lab';
import type { Api } from '../api.ts';
import type { Bank } from './bank.ts';
import { latest, months, weekAgo, type Account, type Purchase } from './model.ts';
import { createRequests } from './requests.ts';
import { checkTotals } from './totals.ts';

export function createScenes(world: World<Api>, bank: Bank) {
  const { accounts, userAt, startStatementsAt, buy, post } = bank;
  const { sync, recategorise, move } = createRequests(world, bank);
  const anna = userAt(0);
  const [current, savings] = anna as [Account, Account];
  const look = (month: string = months[1]): Promise<void> => checkTotals(world, anna, month);
  const first = (): Purchase => current.purchases[0] as Purchase;

  /** Imports a posted and a pending purchase, and one whose category Anna changes. From then on, statements cover a week. */
  async function open(): Promise<void> {
    buy(current, months[1], 13, false);
    buy(current, months[1], 14, true);
    buy(savings, months[1], 12, false);
    for (const account of accounts.values()) await sync(account, 3_000);
    // A scheduled job imports the whole history first.
    await world.skip(0);
    startStatementsAt(weekAgo);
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

  return { anna, current, savings, first, open, sync, shopAndSync, recategorise, move, look, lookAfter };
}
