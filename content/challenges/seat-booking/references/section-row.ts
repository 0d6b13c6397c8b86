import type { Order, Section } from './api';
import type { ApiContext, Handlers } from './design';

type Context = Pick<ApiContext, 'db' | 'payments'>;
/** By seat: the order that took it last, and until when. */
type Claims = Record<number, { order: string; until: number } | undefined>;

const forever = Number.MAX_SAFE_INTEGER;
const isFree = (claim: Claims[number]): boolean => !claim || claim.until <= Date.now();

async function read(
  { event, section }: Section,
  db: Context['db'],
): Promise<{ claims: Claims; displaced: string[]; version: number }> {
  const row = await db.sections.get({ event, section }, { consistency: 'strong' });
  if (!row) throw new Error('There is no such section');
  return row;
}

/** Gives the order its seats until some time, if it has them already or `mayTake` them. Starts again after a conflict. */
async function claim(input: Order, db: Context['db'], until: number, mayTake = false): Promise<boolean> {
  const { event, section, order, seats } = input;
  for (;;) {
    const { claims, displaced, version } = await read(input, db);
    // An order that has lost a seat may have been refunded, and its idempotency key would not charge it again.
    if (displaced.includes(order)) return false;
    if (!seats.every((seat) => claims[seat]?.order === order || (mayTake && isFree(claims[seat]))))
      return false;
    if (seats.every((seat) => (claims[seat]?.until ?? 0) >= until)) return true;
    const previous = new Set(seats.flatMap((seat) => claims[seat]?.order ?? []));
    previous.delete(order);
    for (const seat of seats) claims[seat] = { order, until };
    const changes = { claims, displaced: [...displaced, ...previous], version: version + 1 };
    if (await db.sections.update({ event, section }, changes, { if: { version } })) return true;
  }
}

/** Charges first, and refunds if the seats have gone meanwhile. Every step can be repeated. */
async function buy(input: Order & { card: string }, { db, payments }: Context) {
  const { order, seats, card } = input;
  const charge = await payments.charge({ card, euros: 50 * seats.length, idempotencyKey: order });
  if (charge === null) return 'declined';
  if (await claim(input, db, forever)) return 'booked';
  await payments.refund({ charge });
  return 'expired';
}

export default {
  async addSection({ event, section }, { db }) {
    await db.sections.insert({ event, section, claims: {}, displaced: [], version: 0 });
  },

  async seatMap(input, { db, cache }) {
    const key = `${input.event}/${input.section}`;
    const cached = await cache.get(key);
    if (cached) return cached;
    const { claims } = await read(input, db);
    const free = Array.from({ length: 100 }, (_, i) => i + 1).filter((seat) => isFree(claims[seat]));
    await cache.set(key, free, { ttlMs: 1_000 });
    return free;
  },

  async hold(input, { db }) {
    return claim(input, db, Date.now() + 3_000, true);
  },

  async checkout(input, context) {
    const { claims } = await read(input, context.db);
    if (input.seats.some((seat) => claims[seat]?.order !== input.order)) return 'expired';
    // From here on, a worker completes the purchase even if this handler crashes.
    await context.queue.publish(input);
    return buy(input, context);
  },

  async queue(messages, context) {
    await Promise.all(messages.map((input) => buy(input, context)));
  },
} satisfies Handlers;
