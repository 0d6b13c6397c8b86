import { Fifo } from './fifo.ts';
import { zombie, waitingForConnection, type Request, type RequestPool } from './request.ts';

/** One instance's connections to one callee. A call holds a connection until it ends. */
export class ConnectionPool {
  #free = 0;
  readonly #waiting = new Fifo();

  constructor(connections: number) {
    this.#free = connections;
  }

  /** Returns false if the request has to wait for a connection. */
  acquire(request: Request): boolean {
    if (this.#free > 0) {
      this.#free--;
      return true;
    }
    request.state = waitingForConnection;
    this.#waiting.push(request);
    return false;
  }

  /** Returns the waiting request that receives the connection, if any. Skips requests that have timed out. */
  release(requests: RequestPool): Request | undefined {
    let next = this.#waiting.shift();
    for (; next?.state === zombie; next = this.#waiting.shift()) requests.release(next);
    if (next === undefined) this.#free++;
    return next;
  }
}
