import type { StateOf } from '../../../src/figures/parts/fragment.ts';
import { decades, evenly, numberKnob, wholeKnob } from '../../../src/figures/parts/knobs.ts';

export const knobs = {
  /** Requests per second. */
  rate: numberKnob(1000, [10, 20, 50, ...evenly(100, 2000, 50), ...evenly(2200, 5000, 200)]),
  threads: { ...wholeKnob(200, 1, 1000), steps: decades(1, 1000, [1, 2, 3, 4, 5, 6, 8]) },
  connections: { ...wholeKnob(20, 1, 1000), steps: decades(1, 1000, [1, 2, 3, 4, 5, 6, 8]) },
  /** A request’s time outside and inside the database. */
  elsewhereMs: numberKnob(40, [0, 5, 10, 20, 30, 40, 50, 60, 80, 100, 150, 200, 500]),
  databaseMs: numberKnob(10, [1, 2, 5, 8, 10, 15, 20, 30, 40, 50, 80, 100, 150, 200, 300, 500]),
};
export type State = StateOf<typeof knobs>;

/** Mean occupancy of the pools. A queue that grows without limit is `Infinity`. */
export interface Pools {
  /** Completed requests per second. */
  done: number;
  /** Connections in use, and connections that the offered load would need. */
  connected: number;
  connectionsNeeded: number;
  /** Threads that are waiting for a connection, working outside the database, or idle. */
  waiting: number;
  working: number;
  free: number;
  /** Requests waiting for a thread. */
  outside: number;
  narrow: 'nothing' | 'threads' | 'connections';
}

/**
 * Applies Little's law to a thread pool in front of a connection pool. Arrivals are regular, so a queue is
 * empty while its pool is large enough, and otherwise backs up into the pool before it.
 */
export function pools({ rate, threads, connections, elsewhereMs, databaseMs }: State): Pools {
  const [elsewhere, database] = [elsewhereMs / 1000, databaseMs / 1000];
  const byThreads = threads / (elsewhere + database);
  const byConnections = connections / database;
  const done = Math.min(rate, byThreads, byConnections);
  const [connected, working] = [done * database, done * elsewhere];
  const isTooMuch = done < rate;
  const narrow = !isTooMuch ? 'nothing' : byConnections < byThreads ? 'connections' : 'threads';
  // Once arrivals exceed throughput, every thread holds a request and the rest queue outside.
  const waiting = narrow === 'connections' ? threads - connected - working : 0;
  return {
    done,
    connected,
    connectionsNeeded: rate * database,
    waiting,
    working,
    free: isTooMuch ? 0 : threads - connected - working,
    outside: isTooMuch ? Infinity : 0,
    narrow,
  };
}
