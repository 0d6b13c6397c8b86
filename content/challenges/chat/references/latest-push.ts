import type { Message } from './api';
import type { Handlers, QueueContext } from './design';

/** Pushes the latest message of a chat. The entry stays if a newer message has replaced it meanwhile. */
async function deliver(chat: number, message: Message, { db, gateway }: QueueContext): Promise<void> {
  await gateway.push({ chat, message });
  await db.outbox.delete({ chat }, { if: { seq: message.seq } });
}

export default {
  async createChat({ chat, members }, { db }) {
    await db.transaction(async (tx) => {
      const isNew = await tx.chats.insert({ chat, lastSeq: 0 });
      if (isNew) await tx.members.put(members.map((user) => ({ chat, user, readSeq: 0 })));
    });
  },

  async send({ chat, sender, clientId, text }, { db }) {
    return db.transaction(async (tx) => {
      const [original] = await tx.messages.query({ chat, sender, clientId }, { limit: 1 });
      if (original) return original.seq;
      const counter = await tx.chats.get({ chat });
      const seq = (counter?.lastSeq ?? 0) + 1;
      const message = { seq, sender, clientId, text };
      await tx.chats.put({ chat, lastSeq: seq });
      await tx.messages.put({ chat, ...message });
      await tx.members.put({ chat, user: sender, readSeq: seq });
      await tx.outbox.put({ chat, seq, message });
      return seq;
    });
  },

  async history({ chat, after }, { db }) {
    return db.messages.query({ chat, seq: { gt: after } }, { orderBy: 'seq', limit: 50 });
  },

  async markRead({ chat, user, upTo }, { db }) {
    await db.members.update({ chat, user }, { readSeq: upTo }, { if: { readSeq: { lt: upTo } } });
  },

  async unread({ chat, user }, { db }) {
    // The counter is read last, so that the read position cannot be ahead of it.
    const member = await db.members.get({ chat, user });
    const counter = await db.chats.get({ chat });
    return (counter?.lastSeq ?? 0) - (member?.readSeq ?? 0);
  },

  // The delivery job, which runs twice a second.
  async queue(_messages, context) {
    const due = await context.db.outbox.query({});
    await Promise.allSettled(due.map(({ chat, message }) => deliver(chat, message, context)));
  },
} satisfies Handlers;
