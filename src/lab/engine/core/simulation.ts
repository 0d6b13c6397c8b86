import type { EventQueue } from './event-queue.ts';
import type { Timeouts } from './timeouts.ts';
import type { Versions } from '../data/versions.ts';
import type { OperationState } from '../workload/operation-state.ts';
import type { ActionQueue } from './action-queue.ts';
import type { RequestPool } from './request.ts';
import type { Request, ComponentState } from './state.ts';

/** The state that all components of a run share. */
export interface Simulation {
  events: EventQueue;
  requests: RequestPool;
  timeouts: Timeouts;
  components: readonly ComponentState[];
  actions: ActionQueue;
  operations: readonly OperationState[];
  versions: Versions;
  /** Called when a client sends a request, and when that finishes, before its record is released. */
  onRequestSent: (request: Request) => void;
  onRequestFinished: (request: Request) => void;
  onThinkTimeOver: (request: Request) => void;
  /**
   * Called when a client tries to reconnect, and after the handshake. The latter returns whether to release the
   * record.
   */
  onReconnect: (request: Request) => void;
  onConnectFinished: (request: Request) => boolean;
  /** Called for a response that arrives after the client's timeout. */
  onLateResponse: () => void;
}
