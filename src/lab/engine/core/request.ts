import type { Instance } from '../components/instance.ts';
import type { CallState, ComponentState } from '../components/component-state.ts';
import type { ConnectionPool } from './connection-pool.ts';

/** Where a visit is in its life. */
export const free = 0; // no visit: the record waits for one
export const waitingForSlot = 1; // for a slot
export const waitingForCore = 2; // has a slot, waits for a core
export const inService = 3; // on the agenda, until its work is done
export const awaitingResponses = 4; // waits for the answers of others
export const waitingForConnection = 5; // not sent yet: its caller has no free connection
export const backingOff = 6; // on the agenda, until the next try
export const responding = 7; // on the agenda, with an answer that needed no work
export const dropped = 8; // nothing comes back
export const zombie = 9; // over, but the agenda, a queue or a callee still knows of it
export const replicating = 10; // on the agenda: a write on its way to a replica
export const thinking = 11; // on the agenda: a client in a closed loop
export const reconnecting = 12; // on the agenda: a client that has lost its connection

/** What is asked for. */
export const read = 0;
export const write = 1;
export const replicaWrite = 2; // a replica repeats a write
export const connect = 3; // a client opens a connection

/** A request at one part. */
export interface Request {
  /** Its index in `Visits.all`. */
  readonly id: number;
  state: number;
  component: ComponentState;
  /** Where it holds a slot, or waits for one. */
  instance: Instance | undefined;
  /** The call that made it. Messages, and what clients begin, have none. */
  call: CallState | undefined;
  /** Of a call: where it has its connection from, or waits for one, if they are limited. */
  pool: ConnectionPool | undefined;
  /** The visit that waits for it; `abandoned` if there was one that has given up. */
  parent: Request | undefined;
  abandoned: boolean;
  /** The last visit that it called. */
  child: Request | undefined;
  op: number;
  key: number;
  /** Index of the next call of its part, and how often the one before is still to be made. */
  callIndex: number;
  callsLeft: number;
  /** Calls without an answer. */
  pendingCalls: number;
  attempt: number;
  /** 0, or why it failed and where. */
  failure: number;
  /** How many keys a cache did not have, or -1 if it failed. */
  cacheMisses: number;
  arrivedAt: number;
  /** In ms of a core. */
  serviceMs: number;
  /** In a line, or among the free records. */
  next: Request | undefined;
  /** Its neighbours among those with the same time limit. */
  previousTimeout: Request | undefined;
  nextTimeout: Request | undefined;
}

/** All visits of a run. Their records are used again, so that a request leaves no garbage. */
export class RequestPool {
  readonly all: Request[] = [];
  /** Records in use. */
  inUse = 0;
  /** Whether any caller has ever given up. */
  anyAbandoned = false;
  #free: Request | undefined;

  /** A visit that nobody waits for so far. Its stage, operation, key and work are the caller’s to set. */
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

/** Whether whoever began all this has given up. */
export function isOrphaned(request: Request): boolean {
  let first = request;
  while (first.parent !== undefined) first = first.parent;
  return first.abandoned;
}
