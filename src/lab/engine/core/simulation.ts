import type { EventQueue } from './event-queue.ts';
import type { Timeouts } from './timeouts.ts';
import type { KeyVersions } from '../data/versions.ts';
import type { OperationState } from '../workload/operation-state.ts';
import type { ActionQueue } from './action-queue.ts';
import type { RequestPool } from './request.ts';
import type { InstanceSpec } from '../components/instance.ts';
import type { Request, ComponentState, Instance } from './state.ts';

/** The measurement window of a run, as far as it has got. */
export interface RunProgress {
  readonly sim: Simulation;
  readonly from: number;
  readonly intervalMs: number;
  readonly ended: boolean;
  /** At its start and after each interval, by component: the time for which slots have been held so far. */
  readonly samples: readonly (readonly { slotMs: number }[])[];
}

/** Observes a run that measures demand. `DemandMeter` implements it. */
export interface DemandProbe {
  createInstance(index: number, spec: InstanceSpec, component: ComponentState): Instance;
  start(progress: RunProgress, intervals: number): void;
  recordTransfer(request: Request, machine: Instance, ms: number): void;
  recordIdle(request: Request, ms: number, label: { name: string }): void;
  /** An attempt of a call has ended. */
  recordWait(request: Request, caller: ComponentState): void;
}

/** Is told what happens to each request. `Monitor` implements it. */
export interface RequestObserver {
  requestSent(request: Request): void;
  requestFinished(request: Request): void;
  callArrived(request: Request): void;
  /** The caller has a response to one attempt, or has given up on it. */
  callEnded(request: Request, failure: number): void;
  /** The other request of a hedged call has succeeded. */
  callCancelled(request: Request): void;
  /** A redelivery has no `producer`. */
  taskQueued(message: Request, producer?: Request): void;
  taskEnded(message: Request): void;
}

/** The state that all components of a run share. */
export interface Simulation {
  events: EventQueue;
  requests: RequestPool;
  timeouts: Timeouts;
  components: readonly ComponentState[];
  actions: ActionQueue;
  operations: readonly OperationState[];
  versions: KeyVersions;
  demand: DemandProbe | undefined;
  observer: RequestObserver | undefined;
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
