import type { Handlers } from './design';

const ttlMs = 2_000;
const recentLists = new Map<number, { friends: number[]; expiresAt: number }>();

export default {
  async befriend({ user, other }, { db }) {
    await db.transaction(async (tx) => {
      await tx.friends.put({ user, other });
      await tx.friends.put({ user: other, other: user });
    });
  },

  async unfriend({ user, other }, { db }) {
    await db.transaction(async (tx) => {
      await tx.friends.delete({ user, other });
      await tx.friends.delete({ user: other, other: user });
    });
  },

  async friends({ user }, { db }) {
    const recent = recentLists.get(user);
    if (recent && recent.expiresAt > Date.now()) return recent.friends;
    // The TTL starts before the query, because a slow answer is already out of date.
    const expiresAt = Date.now() + ttlMs;
    const rows = await db.friends.query({ user });
    const friends = rows.map((row) => row.other);
    recentLists.set(user, { friends, expiresAt });
    return friends;
  },
} satisfies Handlers;
