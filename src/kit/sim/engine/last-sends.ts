import { printShort } from '../../stories/print.ts';
import type { PlainData } from '../plain.ts';

/** The fields that usually say what kind of message an object is. */
const TAGS = ['type', 'kind', 'op'];

/** What messages of one kind have in common: their tags, also inside an envelope, or else their keys. */
function kindOf(message: PlainData | undefined): string {
  if (typeof message !== 'object' || message === null || Array.isArray(message)) return '';
  const describe = ([key, value]: [string, PlainData | undefined]): string =>
    TAGS.includes(key) && typeof value === 'string' ? value : `${key}(${kindOf(value)})`;
  return Object.entries(message).map(describe).join();
}

/** Counts the messages of a run's last steps, by sender and kind. */
export class LastSends {
  total = 0;
  readonly #groups = new Map<string, { sender: string; example: string; count: number }>();

  add(sender: string, message: PlainData): void {
    const key = `${sender} ${kindOf(message)}`;
    const group = this.#groups.get(key) ?? { sender, example: printShort(message), count: 0 };
    group.count += 1;
    this.total += 1;
    this.#groups.set(key, group);
  }

  /** A sentence about the largest group. Call it only after `add`. */
  describeMostFrequent(): string {
    const groups = [...this.#groups.values()];
    const { sender, example, count } = groups.reduce((most, next) => (next.count > most.count ? next : most));
    return `Of the last ${this.total} messages, the most frequent is from ${sender}, which sent ${count} like ${example}`;
  }
}
