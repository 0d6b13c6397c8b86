import type { Instance } from '../components/instance.ts';
import type { CallState, ComponentState } from '../components/component-state.ts';
import type { ConnectionPool } from './connection-pool.ts';

/** Request states. `Dispatcher.abort` relies on their order. */
export const free = 0; // the record is unused
export const waitingForSlot = 1;
export const waitingForCore = 2; // holds a slot
export const inService = 3; // scheduled: the end of service
export const awaitingResponses = 4; // of its downstream calls
export const waitingForConnection = 5; // not sent yet: the caller's pool is exhausted
export const backingOff = 6; // scheduled: the next attempt
export const responding = 7; // scheduled: a response that needed no service time
export const dropped = 8; // by a partition, so there will be no response
export const zombie = 9; // finished, but still referenced by the event queue, a pool or a callee
export const replicating = 10; // scheduled: the arrival of a write at a replica
export const thinking = 11; // scheduled: the end of a closed-loop user's think time
export const reconnecting = 12; // scheduled: a disconnected client's next attempt

/** Operations. */
export const read = 0;
export const write = 1;
export const replicaWrite = 2;
export const connect = 3;

/** A request at one component. Each downstream call creates a child request. */
export interface Request {
  /** Its index in `RequestPool.all`. */
  readonly id: number;
  state: number;
  component: ComponentState;
  /** The instance at which it holds or awaits a slot. */
  instance: Instance | undefined;
  /** The call that created it. Queued messages and clients' root requests have none. */
  call: CallState | undefined;
  /** The pool from which it holds or awaits a connection, if the call has one. */
  pool: ConnectionPool | undefined;
  /** The request that waits for this one. When that gives up, `parent` is cleared and `abandoned` is set. */
  parent: Request | undefined;
  abandoned: boolean;
  /** Its most recent downstream call. */
  child: Request | undefined;
  op: number;
  key: number;
  /** The index of the component's next call, and the remaining repeats of the current one. */
  callIndex: number;
  callsLeft: number;
  pendingCalls: number;
  attempt: number;
  /** A code from `encodeFailure`, or 0. */
  failure: number;
  /** The number of keys that the last cache call missed, or -1 if that call failed. */
  cacheMisses: number;
  arrivedAt: number;
  serviceMs: number;
  /** The link in a `Fifo` or in the free list. */
  next: Request | undefined;
  /** The links in its `TimeoutList`. */
  previousTimeout: Request | undefined;
  nextTimeout: Request | undefined;
}

/** An object pool of request records, so that a request creates no garbage. */
export class RequestPool {
  readonly all: Request[] = [];
  inUse = 0;
  /** Whether any call has timed out. Until then, the search for wasted work is skipped. */
  anyAbandoned = false;
  #free: Request | undefined;

  /** Returns a record without a parent. The caller must set its state, operation, key and service time. */
  allocate(component: ComponentState, now: number): Request {
    const request = this.#free ?? this.#add(component);
    this.#free = request.next;
    this.inUse++;
    request.component = component;
    request.instance = request.call = request.parent = request.child = undefined;
    request.callIndex = request.callsLeft = request.pendingCalls = request.failure = request.cacheMisses = 0;
    request.abandoned = false;
    request.attempt = 1;
    request.arrivedAt = now;
    return request;
  }

  release(request: Request): void {
    request.state = free;
    request.next = this.#free;
    this.#free = request;
    this.inUse--;
  }

  #add(component: ComponentState): Request {
    const request: Request = {
      id: this.all.length,
      state: free,
      component,
      instance: undefined,
      call: undefined,
      pool: undefined,
      parent: undefined,
      abandoned: false,
      child: undefined,
      op: read,
      key: 0,
      callIndex: 0,
      callsLeft: 0,
      pendingCalls: 0,
      attempt: 1,
      failure: 0,
      cacheMisses: 0,
      arrivedAt: NaN,
      serviceMs: NaN,
      next: undefined,
      previousTimeout: undefined,
      nextTimeout: undefined,
    };
    this.all.push(request);
    return request;
  }
}

/** Whether a caller up the chain has given up, so that nobody will use the result. */
export function isOrphaned(request: Request): boolean {
  let first = request;
  while (first.parent !== undefined) first = first.parent;
  return first.abandoned;
}
