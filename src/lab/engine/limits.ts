import type { Visit } from './visits.ts';

/** The calls that are waited for with a time limit of one length. They fall due in the order in which they were sent. */
export interface Limit {
  readonly ms: number;
  first: Visit | undefined;
  last: Visit | undefined;
}

const dueOf = ({ first, ms }: Limit): number => (first === undefined ? Infinity : first.arrived + ms);

/** The time limits of all calls, by their length. */
export class Limits {
  /** No limit falls due before. */
  next = Infinity;
  readonly #all: Limit[] = [];

  /** The list for limits of this length. */
  of(ms: number): Limit {
    let limit = this.#all.find((other) => other.ms === ms);
    if (!limit) this.#all.push((limit = { ms, first: undefined, last: undefined }));
    return limit;
  }

  /** The time of a visit runs, from when it `arrived`. */
  set(limit: Limit, visit: Visit): void {
    const { last } = limit;
    visit.earlier = last;
    visit.later = undefined;
    limit.last = visit;
    if (last !== undefined) last.later = visit;
    else {
      limit.first = visit;
      this.next = Math.min(this.next, visit.arrived + limit.ms);
    }
  }

  /** Its caller waits no longer. */
  clear(limit: Limit, { earlier, later }: Visit): void {
    if (earlier === undefined) limit.first = later;
    else earlier.later = later;
    if (later === undefined) limit.last = earlier;
    else later.earlier = earlier;
  }

  /** A visit whose limit is up now. If it was a false alarm, `next` says when to ask again. */
  due(now: number): Visit | undefined {
    let next = Infinity;
    for (const limit of this.#all) {
      next = Math.min(next, dueOf(limit));
      if (next <= now) return limit.first;
    }
    this.next = next;
    return undefined;
  }
}
