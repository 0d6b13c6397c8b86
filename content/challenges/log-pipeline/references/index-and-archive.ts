import type { Batch, Entry } from './api';
import type { Handlers, QueueContext } from './design';

const minuteMs = 60_000;
const hourMs = 60 * minuteMs;
const dayMs = 24 * hourMs;
const resendMs = 4 * dayMs;
const searchMs = 7 * dayMs;
const archiveMs = 366 * dayMs;

function redact(text: string): string {
  return text.replace(/\d+/g, (digits) => (digits.length === 16 ? '[card]' : digits));
}

function startOf(time: number, periodMs: number): number {
  return time - (time % periodMs);
}

/** A repeated line has the same key, and so overwrites itself. */
async function index({ host, file, lines }: Batch, { db }: QueueContext): Promise<void> {
  const rows = lines.flatMap(({ traceId, offset, time, text }) =>
    traceId === null ? [] : [{ traceId, host, file, offset, time, text }],
  );
  await db.lines.put(rows, { ttlMs: searchMs });
}

/** An increment is not idempotent, so the same transaction records which lines it has counted. */
async function count({ service, host, file, lines }: Batch, { db }: QueueContext): Promise<void> {
  const errorLines = lines.filter(({ level }) => level === 'error');
  if (errorLines.length === 0) return;
  const offsets = errorLines.map(({ offset }) => offset);
  await db.transaction(async (tx) => {
    const counted = await tx.counted.query({ host, file, offset: { in: offsets } });
    const countedOffsets = new Set(counted.map(({ offset }) => offset));
    const newLines = errorLines.filter(({ offset }) => !countedOffsets.has(offset));
    const marks = newLines.map(({ offset }) => ({ host, file, offset }));
    await tx.counted.put(marks, { ttlMs: resendMs });
    const minutes = newLines.map(({ time }) => startOf(time, minuteMs));
    for (const minute of new Set(minutes)) {
      const errors = minutes.filter((other) => other === minute).length;
      await tx.counts.increment({ service, minute }, { errors }, { ttlMs: archiveMs });
    }
  });
}

/** The object comes first, so that no row points to a missing one. */
async function archive({ service, host, file, lines }: Batch, { db, objects }: QueueContext): Promise<void> {
  const key = JSON.stringify([host, file, lines[0]?.offset, lines.length]);
  const entries = lines.map((line) => ({ host, file, ...line }));
  await objects.put(key, entries, { ttlMs: archiveMs });
  const hours = new Set(lines.map(({ time }) => startOf(time, hourMs)));
  const chunks = [...hours].map((hour) => ({ service, hour, key }));
  await db.chunks.put(chunks, { ttlMs: archiveMs });
}

async function store(batch: Batch, context: QueueContext): Promise<void> {
  await index(batch, context);
  await count(batch, context);
  await archive(batch, context);
}

export default {
  async ship(batch, context) {
    const lines = batch.lines.map((line) => ({ ...line, text: redact(line.text) }));
    await context.queue.publish({ ...batch, lines });
  },

  async search({ traceId }, { db }) {
    return db.lines.query({ traceId }, { orderBy: 'time' });
  },

  async countErrors({ service, from, to }, { db }) {
    const counts = await db.counts.query({ service, minute: { gte: from, lt: to } });
    return counts.reduce((total, { errors }) => total + errors, 0);
  },

  async readArchive({ service, hour }, { db, objects }) {
    const chunks = await db.chunks.query({ service, hour });
    const contents: Entry[][] = await Promise.all(chunks.map(({ key }) => objects.get(key)));
    const inHour = contents.flat().filter(({ time }) => startOf(time, hourMs) === hour);
    // Batches that overlap are different objects, with some lines in common.
    const byId = new Map<string, Entry>();
    for (const entry of inHour) byId.set(JSON.stringify([entry.host, entry.file, entry.offset]), entry);
    return [...byId.values()];
  },

  async queue(batches: Batch[], context) {
    await Promise.all(batches.map((batch) => store(batch, context)));
  },
} satisfies Handlers;
