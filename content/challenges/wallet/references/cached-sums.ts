import type { Amounts, Refund, Webhook } from './api';
import type { ApiContext, Handlers } from './design';

/** Something that has happened to a payment. `subject` is the ID of that payment, or of one of its refunds. */
type Fact = { owner: string; payment: string; subject: string; type: string; cents: number };

const ttlMs = 2_000;
const mostAdvancedFirst = ['disputed', 'succeeded', 'failed', 'authenticating'] as const;

/** By seller. It holds promises, so that requests which arrive during a query share its result. */
const sums = new Map<string, Promise<Amounts>>();

function entryOf({ type, cents }: Fact): Amounts | undefined {
  const fee = Math.round((cents * 3) / 100);
  const entries: Record<string, Amounts> = {
    succeeded: { provider: cents, seller: fee - cents, fees: -fee },
    disputed: { provider: -cents, seller: cents },
    'refund-accepted': { seller: cents, refunds: -cents },
    'refund-succeeded': { provider: -cents, refunds: cents },
    'refund-failed': { seller: -cents, refunds: cents },
  };
  return entries[type];
}

function statusOf(facts: Fact[]) {
  return mostAdvancedFirst.find((status) => facts.some(({ type }) => type === status)) ?? 'pending';
}

function centsOf(facts: Fact[], type: string): number {
  return facts.filter((fact) => fact.type === type).reduce((sum, { cents }) => sum + cents, 0);
}

function factOf(input: Refund | Webhook, type: string): Fact {
  const { seller, payment, cents } = input;
  const subject = 'refund' in input ? input.refund : payment;
  return { owner: seller, payment, subject, type, cents };
}

async function sumHistory(owner: string, db: ApiContext['db']): Promise<Amounts> {
  const facts = await db.facts.query({ owner });
  const entries = facts.flatMap((fact) => entryOf(fact) ?? []);
  const total = (account: keyof Amounts): number =>
    entries.reduce((sum, entry) => sum + (entry[account] ?? 0), 0);
  return {
    provider: total('provider'),
    seller: total('seller'),
    fees: total('fees'),
    refunds: total('refunds'),
  };
}

export default {
  async pay(input, { db, provider }) {
    const facts = await db.facts.query({ owner: input.seller, payment: input.payment });
    if (facts.length > 0) return;
    await provider.charge({ ...input, idempotencyKey: input.payment });
  },

  async refund(input, { db, provider }) {
    const { seller, payment, refund, cents } = input;
    const state = await db.transaction(async (tx) => {
      const facts = await tx.facts.query({ owner: seller, payment });
      const own = facts.filter(({ subject }) => subject === refund);
      if (own.length > 0) return own.length === 1 ? 'accepted' : 'ended';
      const reserved = centsOf(facts, 'refund-accepted') - centsOf(facts, 'refund-failed');
      if (statusOf(facts) !== 'succeeded' || reserved + cents > centsOf(facts, 'succeeded')) return 'refused';
      await tx.facts.put(factOf(input, 'refund-accepted'));
      return 'accepted';
    });
    if (state === 'accepted') await provider.refund({ ...input, idempotencyKey: refund });
    return state !== 'refused';
  },

  async webhook(event, { db }) {
    await db.facts.insert(factOf(event, event.type));
  },

  async statement({ seller, payment }, { db }) {
    const facts = await db.facts.query({ owner: seller, payment });
    return { status: statusOf(facts), entries: facts.flatMap((fact) => entryOf(fact) ?? []) };
  },

  async balances({ seller }, { db }) {
    const cached = sums.get(seller);
    if (cached) return cached;
    const sum = sumHistory(seller, db);
    const forget = (): boolean => sums.delete(seller);
    sums.set(seller, sum);
    setTimeout(forget, ttlMs);
    sum.catch(forget);
    return sum;
  },
} satisfies Handlers;
