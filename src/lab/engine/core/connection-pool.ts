import { activities } from '../metrics/trace.ts';
import { Fifo } from './fifo.ts';
import { zombie, waitingForConnection, type RequestPool } from './request.ts';
import type { Request, ComponentState, ConnectionPool } from './state.ts';
import { spendAt } from '../metrics/tracing.ts';

/** Gives out connections in the order in which they were asked for. */
export class FifoConnectionPool implements ConnectionPool {
  #free = 0;
  readonly #waiting = new Fifo();

  /** Calls that wait for a connection are part of the caller's backlog. */
  readonly #caller: ComponentState;

  constructor(connections: number, caller: ComponentState) {
    this.#free = connections;
    this.#caller = caller;
  }

  acquire(request: Request, now: number): boolean {
    if (this.#free > 0) {
      this.#free--;
      return true;
    }
    request.state = waitingForConnection;
    spendAt(request, this.#caller.index, activities.pool, now);
    this.#addWaiting(1, now);
    this.#waiting.push(request);
    return false;
  }

  leave(request: Request, now: number): void {
    request.state = zombie;
    this.#addWaiting(-1, now);
  }

  release(requests: RequestPool, now: number): Request | undefined {
    let next = this.#waiting.shift();
    for (; next?.state === zombie; next = this.#waiting.shift()) requests.release(next);
    if (next === undefined) this.#free++;
    else this.#addWaiting(-1, now);
    return next;
  }

  #addWaiting(count: number, now: number): void {
    const { backlog, pooled } = this.#caller.metrics;
    backlog.set(backlog.value + count, now);
    pooled.set(pooled.value + count, now);
  }
}
