import type { Request } from './request.ts';

/** The calls that are waited for with a time limit of one length. They fall due in the order in which they were sent. */
export interface TimeoutList {
  readonly ms: number;
  first: Request | undefined;
  last: Request | undefined;
}

const nextDeadline = ({ first, ms }: TimeoutList): number =>
  first === undefined ? Infinity : first.arrivedAt + ms;

/** The time limits of all calls, by their length. */
export class Timeouts {
  /** No limit falls due before. */
  nextTime = Infinity;
  readonly #lists: TimeoutList[] = [];

  /** The list for limits of this length. */
  listFor(ms: number): TimeoutList {
    let list = this.#lists.find((other) => other.ms === ms);
    if (!list) this.#lists.push((list = { ms, first: undefined, last: undefined }));
    return list;
  }

  /** The time of a visit runs, from when it `arrived`. */
  start(list: TimeoutList, request: Request): void {
    const { last } = list;
    request.previousTimeout = last;
    request.nextTimeout = undefined;
    list.last = request;
    if (last !== undefined) last.nextTimeout = request;
    else {
      list.first = request;
      this.nextTime = Math.min(this.nextTime, request.arrivedAt + list.ms);
    }
  }

  /** Its caller waits no longer. */
  cancel(list: TimeoutList, { previousTimeout, nextTimeout }: Request): void {
    if (previousTimeout === undefined) list.first = nextTimeout;
    else previousTimeout.nextTimeout = nextTimeout;
    if (nextTimeout === undefined) list.last = previousTimeout;
    else nextTimeout.previousTimeout = previousTimeout;
  }

  /** A visit whose limit is up now. If it was a false alarm, `next` says when to ask again. */
  findExpired(now: number): Request | undefined {
    let next = Infinity;
    for (const list of this.#lists) {
      next = Math.min(next, nextDeadline(list));
      if (next <= now) return list.first;
    }
    this.nextTime = next;
    return undefined;
  }
}
