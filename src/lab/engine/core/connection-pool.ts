import { Fifo } from './fifo.ts';
import { zombie, waitingForConnection, type Request, type RequestPool } from './request.ts';

/** The connections that a machine keeps open to a callee: a call takes one, and others wait for it. */
export class ConnectionPool {
  #free = 0;
  readonly #waiting = new Fifo();

  constructor(connections: number) {
    this.#free = connections;
  }

  /** Whether a call has a connection now; otherwise it waits for one. */
  acquire(request: Request): boolean {
    if (this.#free > 0) {
      this.#free--;
      return true;
    }
    request.state = waitingForConnection;
    this.#waiting.push(request);
    return false;
  }

  /** Gives a connection back; returns the call that has it now. Those who are gone are passed over. */
  release(requests: RequestPool): Request | undefined {
    let next = this.#waiting.shift();
    for (; next?.state === zombie; next = this.#waiting.shift()) requests.release(next);
    if (next === undefined) this.#free++;
    return next;
  }
}
