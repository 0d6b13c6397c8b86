import type { Request } from './request.ts';

/** First come, first served. Visits are linked by their `next`, so each stands in one line at most. */
export class Fifo {
  #first: Request | undefined;
  #last: Request | undefined;

  get isEmpty(): boolean {
    return this.#first === undefined;
  }

  push(request: Request): void {
    if (this.#last === undefined) this.#first = request;
    else this.#last.next = request;
    this.#last = request;
    request.next = undefined;
  }

  /** Takes the first out of the line. */
  shift(): Request | undefined {
    const request = this.#first;
    this.#first = request?.next;
    if (this.#first === undefined) this.#last = undefined;
    return request;
  }
}
