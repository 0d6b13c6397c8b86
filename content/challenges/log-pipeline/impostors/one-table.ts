import type { Handlers } from './design';

const hourMs = 3_600_000;

function redact(text: string): string {
  return text.replace(/\d+/g, (digits) => (digits.length === 16 ? '[card]' : digits));
}

export default {
  async ship({ service, host, file, lines }, { db }) {
    await db.lines.put(lines.map((line) => ({ service, host, file, ...line, text: redact(line.text) })));
  },

  async search({ traceId }, { db }) {
    return db.lines.query({ traceId }, { orderBy: 'time' });
  },

  async countErrors({ service, from, to }, { db }) {
    const errors = await db.lines.query({ service, level: 'error', time: { gte: from, lt: to } });
    return errors.length;
  },

  async readArchive({ service, hour }, { db }) {
    return db.lines.query({ service, time: { gte: hour, lt: hour + hourMs } });
  },
} satisfies Handlers;
