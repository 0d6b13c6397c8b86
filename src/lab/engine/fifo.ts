import type { Visit } from './visits.ts';

/** First come, first served. Visits are linked by their `next`, so each stands in one line at most. */
export class Line {
  #first: Visit | undefined;
  #last: Visit | undefined;

  get isEmpty(): boolean {
    return this.#first === undefined;
  }

  join(visit: Visit): void {
    if (this.#last === undefined) this.#first = visit;
    else this.#last.next = visit;
    this.#last = visit;
    visit.next = undefined;
  }

  /** Takes the first out of the line. */
  shift(): Visit | undefined {
    const visit = this.#first;
    this.#first = visit?.next;
    if (this.#first === undefined) this.#last = undefined;
    return visit;
  }
}
