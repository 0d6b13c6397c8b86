import type { StateOf } from 'lockstep/figures/parts/fragment.ts';
import { decades, evenly, numberKnob, wholeKnob } from 'lockstep/figures/parts/knobs.ts';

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
export interface PoolUsage {
  /** Completed requests per second. */
  throughput: number;
  /** Connections in use, and connections that the offered load would need. */
  connectionsInUse: number;
  connectionsNeeded: number;
  /** Threads that are waiting for a connection, working outside the database, or idle. */
  waiting: number;
  working: number;
  idleThreads: number;
  /** Requests waiting for a thread. */
  queued: number;
  bottleneck: 'nothing' | 'threads' | 'connections';
}

/**
 * Applies Little's law to a thread pool in front of a connection pool. Arrivals are regular, so a queue is
 * empty while its pool is large enough, and otherwise backs up into the pool before it.
 */
export function poolUsage({ rate, threads, connections, elsewhereMs, databaseMs }: State): PoolUsage {
  const elsewhere = elsewhereMs / 1000;
  const database = databaseMs / 1000;
  const threadLimit = threads / (elsewhere + database);
  const connectionLimit = connections / database;
  const throughput = Math.min(rate, threadLimit, connectionLimit);
  const connectionsInUse = throughput * database;
  const working = throughput * elsewhere;
  const isOverloaded = throughput < rate;
  const bottleneck = !isOverloaded ? 'nothing' : connectionLimit < threadLimit ? 'connections' : 'threads';
  // Once arrivals exceed throughput, every thread holds a request and the rest queue outside.
  const waiting = bottleneck === 'connections' ? threads - connectionsInUse - working : 0;
  return {
    throughput,
    connectionsInUse,
    connectionsNeeded: rate * database,
    waiting,
    working,
    idleThreads: isOverloaded ? 0 : threads - connectionsInUse - working,
    queued: isOverloaded ? Infinity : 0,
    bottleneck,
  };
}
