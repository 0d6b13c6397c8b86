/** The users' syncs and changes of category, each of which sets a deadline for the totals. */
import type { World } from 'lockstep/lab';
import type { Api } from '../api.ts';
import type { Bank } from './bank.ts';
import { categories, latest, state, weekAgo, type Account, type Purchase } from './model.ts';

export function createRequests(world: World<Api>, { limitMs, entriesOf }: Bank) {
  const { random } = world;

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

  return { sync, recategorise, move, choose };
}
