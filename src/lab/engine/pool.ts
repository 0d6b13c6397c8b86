import { Line } from './fifo.ts';
import { gone, pooled, type Visit, type Visits } from './visits.ts';

/** The connections that a machine keeps open to a callee: a call takes one, and others wait for it. */
export class Pool {
  #free = 0;
  readonly #line = new Line();

  constructor(connections: number) {
    this.#free = connections;
  }

  /** Whether a call has a connection now; otherwise it waits for one. */
  take(visit: Visit): boolean {
    if (this.#free > 0) {
      this.#free--;
      return true;
    }
    visit.stage = pooled;
    this.#line.join(visit);
    return false;
  }

  /** Gives a connection back; returns the call that has it now. Those who are gone are passed over. */
  give(visits: Visits): Visit | undefined {
    let next = this.#line.shift();
    for (; next?.stage === gone; next = this.#line.shift()) visits.release(next);
    if (next === undefined) this.#free++;
    return next;
  }
}
