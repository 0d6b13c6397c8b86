import type { EventQueue } from './event-queue.ts';
import type { Timeouts } from './timeouts.ts';
import type { ComponentState } from '../components/component-state.ts';
import type { KeyDistribution } from '../workload/key-distribution.ts';
import type { Request, RequestPool } from './request.ts';

/** What all parts of a run share. */
export interface Simulation {
  events: EventQueue;
  requests: RequestPool;
  timeouts: Timeouts;
  components: readonly ComponentState[];
  keyDistribution: KeyDistribution;
  /** Is told of each request that a client makes, and of each that is over, before its record is released. */
  onRequestSent: () => void;
  onRequestFinished: (request: Request) => void;
  /** Is told of each client that has thought enough. */
  onThinkTimeOver: (request: Request) => void;
  /** Is told of each client that asks for a connection, and of each that has one; says whether its record is over. */
  onReconnect: (request: Request) => void;
  onConnectFinished: (request: Request) => boolean;
  /** Is told of each answer that a client no longer waited for. */
  onLateResponse: () => void;
}
