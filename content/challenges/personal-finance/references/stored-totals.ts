import type { Handlers } from './design';

interface Spending {
  date: string;
  cents: number;
  category: string;
  override?: string | null;
}

const monthOf = (date: string): string => date.slice(0, 7);

/** A row of `months`, computed from scratch, so that doing it twice changes nothing. */
function summarise(user: string, month: string, rows: Spending[]) {
  const sums = new Map<string, number>();
  for (const row of rows.filter(({ date }) => monthOf(date) === month)) {
    const category = row.override ?? row.category;
    sums.set(category, (sums.get(category) ?? 0) + row.cents);
  }
  const totals = Object.fromEntries(sums);
  return { user, month, totals };
}

export default {
  async sync({ user, account }, { queue }) {
    await queue.publish({ user, account });
  },

  async queue(messages, { bank, db }) {
    for (const { user, account } of messages) {
      // The slow call stays outside the database transaction, which may run several times.
      const { version, from, transactions } = await bank.statement({ account });
      await db.transaction(async (tx) => {
        const imported = await tx.accounts.get({ user, account });
        if (imported && imported.version >= version) return;
        const stored = await tx.transactions.query({ user, date: { gte: `${monthOf(from)}-01` } });
        const gone = stored.filter((row) => transactions.some(({ replaces }) => replaces === row.id));
        const added = transactions
          .filter(({ id }) => !stored.some((row) => row.id === id))
          .map(({ id, date, cents, category }) => ({ user, date, id, cents, category }));
        for (const { date, id } of gone) await tx.transactions.delete({ user, date, id });
        await tx.transactions.put(added);
        const rows = [...stored.filter((row) => !gone.includes(row)), ...added];
        for (const month of new Set(added.map(({ date }) => monthOf(date))))
          await tx.months.put(summarise(user, month, rows));
        await tx.accounts.put({ user, account, version });
      });
    }
  },

  async totals({ user, month }, { db }) {
    return (await db.months.get({ user, month }))?.totals ?? {};
  },

  async recategorise({ user, id, date, category }, { db }) {
    const month = monthOf(date);
    await db.transaction(async (tx) => {
      await tx.transactions.update({ user, date, id }, { override: category });
      const rows = await tx.transactions.query({ user, date: { gte: `${month}-01`, lte: `${month}-31` } });
      await tx.months.put(summarise(user, month, rows));
    });
  },
} satisfies Handlers;
