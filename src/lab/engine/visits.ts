import type { Machine } from './machine.ts';
import type { Call, Place } from './part-state.ts';
import type { Pool } from './pool.ts';

/** Where a visit is in its life. */
export const free = 0; // no visit: the record waits for one
export const waiting = 1; // for a slot
export const ready = 2; // has a slot, waits for a core
export const working = 3; // on the agenda, until its work is done
export const calling = 4; // waits for the answers of others
export const pooled = 5; // not sent yet: its caller has no free connection
export const pausing = 6; // on the agenda, until the next try
export const answering = 7; // on the agenda, with an answer that needed no work
export const lost = 8; // nothing comes back
export const gone = 9; // over, but the agenda, a queue or a callee still knows of it
export const travelling = 10; // on the agenda: a write on its way to a replica
export const thinking = 11; // on the agenda: a client in a closed loop
export const returning = 12; // on the agenda: a client that has lost its connection

/** What is asked for. */
export const read = 0;
export const write = 1;
export const apply = 2; // a replica repeats a write
export const connect = 3; // a client opens a connection

/** A request at one part. */
export interface Visit {
  /** Its index in `Visits.all`. */
  readonly id: number;
  stage: number;
  place: Place;
  /** Where it holds a slot, or waits for one. */
  machine: Machine | undefined;
  /** The call that made it. Messages, and what clients begin, have none. */
  call: Call | undefined;
  /** Of a call: where it has its connection from, or waits for one, if they are limited. */
  pool: Pool | undefined;
  /** The visit that waits for it; `abandoned` if there was one that has given up. */
  parent: Visit | undefined;
  abandoned: boolean;
  /** The last visit that it called. */
  child: Visit | undefined;
  op: number;
  key: number;
  /** Index of the next call of its part, and how often the one before is still to be made. */
  at: number;
  left: number;
  /** Calls without an answer. */
  pending: number;
  tries: number;
  /** 0, or why it failed and where. */
  failure: number;
  /** How many keys a cache did not have, or -1 if it failed. */
  missed: number;
  arrived: number;
  /** In ms of a core. */
  work: number;
  /** In a line, or among the free records. */
  next: Visit | undefined;
  /** Its neighbours among those with the same time limit. */
  earlier: Visit | undefined;
  later: Visit | undefined;
}

/** All visits of a run. Their records are used again, so that a request leaves no garbage. */
export class Visits {
  readonly all: Visit[] = [];
  /** Records in use. */
  count = 0;
  /** Whether any caller has ever given up. */
  givenUp = false;
  #free: Visit | undefined;

  /** A visit that nobody waits for so far. Its stage, operation, key and work are the caller’s to set. */
  make(place: Place, now: number): Visit {
    const visit = this.#free ?? this.#add(place);
    this.#free = visit.next;
    this.count++;
    visit.place = place;
    visit.machine = visit.call = visit.parent = visit.child = undefined;
    visit.at = visit.left = visit.pending = visit.failure = visit.missed = 0;
    visit.abandoned = false;
    visit.tries = 1;
    visit.arrived = now;
    return visit;
  }

  release(visit: Visit): void {
    visit.stage = free;
    visit.next = this.#free;
    this.#free = visit;
    this.count--;
  }

  #add(place: Place): Visit {
    const visit: Visit = {
      id: this.all.length,
      stage: free,
      place,
      machine: undefined,
      call: undefined,
      pool: undefined,
      parent: undefined,
      abandoned: false,
      child: undefined,
      op: read,
      key: 0,
      at: 0,
      left: 0,
      pending: 0,
      tries: 1,
      failure: 0,
      missed: 0,
      arrived: NaN,
      work: NaN,
      next: undefined,
      earlier: undefined,
      later: undefined,
    };
    this.all.push(visit);
    return visit;
  }
}

/** Whether whoever began all this has given up. */
export function isVain(visit: Visit): boolean {
  let first = visit;
  while (first.parent !== undefined) first = first.parent;
  return first.abandoned;
}
