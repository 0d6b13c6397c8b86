import type { Request } from './state.ts';

/** An intrusive FIFO queue. Requests are linked through `next`, so each can be in at most one queue. */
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

  shift(): Request | undefined {
    const request = this.#first;
    this.#first = request?.next;
    if (this.#first === undefined) this.#last = undefined;
    return request;
  }
}
