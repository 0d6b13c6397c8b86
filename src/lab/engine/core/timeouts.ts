import type { Request, TimeoutList } from './state.ts';

const nextDeadline = ({ first, ms }: TimeoutList): number =>
  first === undefined ? Infinity : first.arrivedAt + ms;

/** Returns the earliest deadline in a request's chain of callers, or `Infinity` if no caller is waiting. */
export function earliestDeadline({ parent, call, arrivedAt }: Request): number {
  if (parent === undefined || call === undefined) return Infinity;
  return Math.min(arrivedAt + call.timeoutList.ms, earliestDeadline(parent));
}

/** The timeouts of all pending calls, in one list per duration. */
export class Timeouts {
  /** A lower bound on the next deadline: cancelling a timeout does not update it. */
  nextTime = Infinity;
  readonly #lists: TimeoutList[] = [];

  listFor(ms: number): TimeoutList {
    let list = this.#lists.find((other) => other.ms === ms);
    if (!list) this.#lists.push((list = { ms, first: undefined, last: undefined }));
    return list;
  }

  /** Starts the timeout of a request, counted from its `arrivedAt`. */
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

  cancel(list: TimeoutList, { previousTimeout, nextTimeout }: Request): void {
    if (previousTimeout === undefined) list.first = nextTimeout;
    else previousTimeout.nextTimeout = nextTimeout;
    if (nextTimeout === undefined) list.last = previousTimeout;
    else nextTimeout.previousTimeout = previousTimeout;
  }

  /** Returns a request whose deadline has passed. If there is none, updates `nextTime`. */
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
