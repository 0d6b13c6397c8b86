import type { Batch, Entry, Line } from './api';
import type { Handlers, QueueContext } from './design';

const minuteMs = 60_000;
const hourMs = 60 * minuteMs;
const dayMs = 24 * hourMs;
const searchMs = 7 * dayMs;
const archiveMs = 366 * dayMs;
const cacheMs = 1_000;

/** The counts that this instance has computed in the current period of `cacheMs`. */
let recent = { period: 0, counts: new Map<string, number>() };

function redact(text: string): string {
  return text.replace(/\d+/g, (digits) => (digits.length === 16 ? '[card]' : digits));
}

function lineId(host: string, file: string, offset: number): string {
  return JSON.stringify([host, file, offset]);
}

/** Every row is derived from one object alone, so a repeat writes the same rows. */
async function index(key: string, { db, objects }: QueueContext): Promise<void> {
  const { service, lines }: Batch = await objects.get(key);
  const traceIds = new Set(lines.flatMap(({ traceId }) => traceId ?? []));
  const traces = [...traceIds].map((traceId) => ({ traceId, key }));
  await db.traces.put(traces, { ttlMs: searchMs });

  const byMinute = new Map<number, number[]>();
  for (const { time, level, offset } of lines) {
    const minute = time - (time % minuteMs);
    const errorOffsets = byMinute.get(minute) ?? [];
    if (level === 'error') errorOffsets.push(offset);
    byMinute.set(minute, errorOffsets);
  }
  const minutes = [...byMinute].map(([minute, errorOffsets]) => ({ service, minute, key, errorOffsets }));
  await db.minutes.put(minutes, { ttlMs: archiveMs });
}

/** The distinct lines of the objects that the rows point to. */
async function readLines(
  rows: { key: string }[],
  objects: QueueContext['objects'],
): Promise<(Entry & Line)[]> {
  const keys = new Set(rows.map(({ key }) => key));
  const batches: Batch[] = await Promise.all([...keys].map((key) => objects.get(key)));
  const byId = new Map<string, Entry & Line>();
  for (const { host, file, lines } of batches) {
    for (const line of lines) byId.set(lineId(host, file, line.offset), { host, file, ...line });
  }
  return [...byId.values()];
}

async function count(service: string, from: number, to: number, db: QueueContext['db']): Promise<number> {
  const rows = await db.minutes.query({ service, minute: { gte: from, lt: to } });
  const ids = new Set<string>();
  for (const { key, errorOffsets } of rows) {
    const [host, file] = JSON.parse(key);
    for (const offset of errorOffsets) ids.add(lineId(host, file, offset));
  }
  return ids.size;
}

export default {
  async ship(batch, { objects }) {
    const lines = batch.lines.map((line) => ({ ...line, text: redact(line.text) }));
    const key = JSON.stringify([batch.host, batch.file, lines[0]?.offset, lines.length]);
    // The object store publishes the key to the queue.
    await objects.put(key, { ...batch, lines }, { ttlMs: archiveMs });
  },

  async search({ traceId }, { db, objects }) {
    const rows = await db.traces.query({ traceId });
    const lines = await readLines(rows, objects);
    return lines.filter((line) => line.traceId === traceId).sort((a, b) => a.time - b.time);
  },

  async countErrors({ service, from, to }, { db }) {
    const period = Math.floor(Date.now() / cacheMs);
    if (period !== recent.period) recent = { period, counts: new Map() };
    const { counts } = recent;
    const key = JSON.stringify([service, from, to]);
    const total = counts.get(key) ?? (await count(service, from, to, db));
    counts.set(key, total);
    return total;
  },

  async readArchive({ service, hour }, { db, objects }) {
    const end = hour + hourMs;
    const rows = await db.minutes.query({ service, minute: { gte: hour, lt: end } });
    const lines = await readLines(rows, objects);
    return lines.filter(({ time }) => time >= hour && time < end);
  },

  async queue(messages: { key: string }[], context) {
    await Promise.all(messages.map(({ key }) => index(key, context)));
  },
} satisfies Handlers;
