import type { Handlers } from './design';

export default {
  async sync({ user, account }, { queue }) {
    await queue.publish({ user, account });
  },

  async queue(messages, { bank, db }) {
    for (const { user, account } of messages) {
      const { from, transactions } = await bank.statement({ account });
      // Rows never change, so writing one again is harmless. This read only saves work.
      const stored = await db.transactions.query({ user, date: { gte: from } });
      const known = new Set(stored.map(({ id }) => id));
      const rows = transactions
        .filter(({ id }) => !known.has(id))
        .map(({ id, date, cents, category, replaces }) => ({ user, date, id, cents, category, replaces }));
      if (rows.length > 0) await db.transactions.put(rows);
    }
  },

  async totals({ user, month }, { db }) {
    const date = { gte: `${month}-01`, lte: `${month}-31` };
    const [rows, overrides] = await Promise.all([
      db.transactions.query({ user, date }),
      db.overrides.query({ user, date }),
    ]);
    // The choices for a transaction come in the order of their times, so the map keeps the last.
    const chosen = new Map(overrides.map(({ id, category }) => [id, category]));
    const replaced = new Set(rows.map(({ replaces }) => replaces));
    const sums = new Map<string, number>();
    for (const row of rows) {
      if (replaced.has(row.id)) continue;
      const category = chosen.get(row.id) ?? row.category;
      sums.set(category, (sums.get(category) ?? 0) + row.cents);
    }
    return Object.fromEntries(sums);
  },

  async recategorise({ user, id, date, category }, { db }) {
    // A write can arrive after a later one, so each choice has a row of its own, and the newest counts.
    await db.overrides.put({ user, date, id, chosenAt: Date.now(), category });
  },
} satisfies Handlers;
