import type { Handlers } from './design';

/** Replaces every card number: a run of exactly 16 digits. */
function redact(text: string): string {
  return text.replace(/\d+/g, (digits) => (digits.length === 16 ? '[card]' : digits));
}

export default {
  async ship({ service, host, file, lines }, { db }) {
    // Store the lines, with redact(line.text) as their text.
  },

  async search({ traceId }, { db }) {
    // Return the lines of this trace, the oldest first.
    return [];
  },

  async countErrors({ service, from, to }, { db }) {
    // From the second stage: count the service's errors in this period.
    return 0;
  },

  async readArchive({ service, hour }, { db }) {
    // From the second stage: return the service's lines of this hour.
    return [];
  },
} satisfies Handlers;
