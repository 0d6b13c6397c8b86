import type { EventQueue } from '../core/event-queue.ts';
import { encodeFailure } from '../core/failure.ts';
import { Fifo } from '../core/fifo.ts';
import type { ComponentMetrics } from '../metrics/component-metrics.ts';
import type { LearnerQueue } from './learner-queue.ts';
import {
  responding,
  replicaWrite,
  isOrphaned,
  waitingForCore,
  waitingForSlot,
  inService,
  type Request,
  type RequestPool,
} from '../core/request.ts';

/** What the machines of one part have in common. */
export interface InstanceSpec {
  events: EventQueue;
  requests: RequestPool;
  metrics: ComponentMetrics;
  cores: number;
  slots: number;
  maxBacklog: number;
  /** Work that nobody waits for any more is not begun. */
  dropsAbandoned: boolean;
  /** The learner's code at the front of its queue. */
  learnerQueue: LearnerQueue | undefined;
}

/**
 * One machine of a part. A visit takes a slot, waits for a core, works, and keeps the slot until it has its answer;
 * who finds no slot waits in the queue, and is refused if that is full.
 */
export class Instance {
  /** Among the machines of its part. */
  readonly index: number;
  readonly spec: InstanceSpec;
  up = true;
  /** Visits that are here, waiting or not: what a balancer can know. */
  inFlight = 0;
  /** Work in ms that was let in. */
  admittedMs = 0;
  /** Clients that hold a connection, busy or not. */
  connections = 0;
  /** Work takes so many times as long. */
  slowdown = 1;
  /** Time of cores at work: the end of each work less its beginning, and 0 for the end that is to come. */
  #busyMs = 0;
  #busyCores = 0;
  readonly #slotQueue = new Fifo();
  readonly #coreQueue = new Fifo();

  constructor(index: number, spec: InstanceSpec) {
    this.index = index;
    this.spec = spec;
  }

  /** Time of cores at work until now, since the beginning. */
  get busyMs(): number {
    return this.#busyMs + this.#busyCores * this.spec.events.now;
  }

  /** Lets a visit in, or returns false: it is refused. */
  admit(request: Request): boolean {
    const { events, metrics, slots, maxBacklog, learnerQueue } = this.spec;
    if (this.inFlight >= slots + maxBacklog) return false;
    request.instance = this;
    this.admittedMs += request.serviceMs;
    if (this.inFlight++ < slots) {
      metrics.slots.increment(events.now);
      learnerQueue?.passThrough(request);
      this.acquireCore(request);
    } else {
      metrics.backlog.increment(events.now);
      request.state = waitingForSlot;
      this.#slotQueue.push(request);
    }
    return true;
  }

  /** Begins the work of a visit that has a slot or needs none, or lets it wait for a core. */
  acquireCore(request: Request): void {
    const { spec } = this;
    if (this.#busyCores < spec.cores) {
      this.#startService(request);
    } else {
      request.state = waitingForCore;
      spec.metrics.backlog.increment(spec.events.now);
      this.#coreQueue.push(request);
    }
  }

  /** A visit’s work is done: its core takes up the next. */
  releaseCore(): void {
    this.#busyMs += this.spec.events.now;
    this.#busyCores--;
    if (!this.#coreQueue.isEmpty) this.#handOverCore();
  }

  /** A visit has its answer: its slot goes to the next. */
  releaseSlot(): void {
    const { events, metrics, slots } = this.spec;
    if (--this.inFlight < slots) metrics.slots.decrement(events.now);
    else this.#handOverSlot();
  }

  /** Loses everything that is here; those who were are the caller’s to see to. */
  clear(): void {
    const { events, metrics, slots, learnerQueue } = this.spec;
    const { now } = events;
    this.#busyMs = this.busyMs;
    for (let left = Math.min(slots, this.inFlight); left > 0; left -= 1) metrics.slots.decrement(now);
    for (let lost = learnerQueue?.clear() ?? 0; lost > 0; lost -= 1) metrics.backlog.decrement(now);
    for (const fifo of [this.#slotQueue, this.#coreQueue]) {
      while (fifo.shift()) metrics.backlog.decrement(now);
    }
    this.#busyCores = this.inFlight = 0;
  }

  #handOverSlot(): void {
    const { events, metrics, learnerQueue } = this.spec;
    metrics.backlog.decrement(events.now);
    this.acquireCore(
      learnerQueue ? learnerQueue.next(this.#slotQueue) : (this.#slotQueue.shift() as Request),
    );
  }

  #handOverCore(): void {
    const { events, metrics, dropsAbandoned } = this.spec;
    for (let next = this.#coreQueue.shift(); next !== undefined; next = this.#coreQueue.shift()) {
      metrics.backlog.decrement(events.now);
      if (!dropsAbandoned || !isOrphaned(next)) {
        this.#startService(next);
        return;
      }
      next.failure = encodeFailure('timeout', next.component.index);
      next.state = responding;
      events.schedule(events.now, next.id);
    }
  }

  #startService(request: Request): void {
    const { events, requests, metrics } = this.spec;
    const { now } = events;
    const serviceMs = request.serviceMs * this.slowdown;
    this.#busyCores++;
    this.#busyMs -= now;
    request.state = inService;
    metrics.startedMs += serviceMs;
    if (requests.anyAbandoned && isOrphaned(request)) metrics.wastedMs += serviceMs;
    if (request.op < replicaWrite) metrics.waitTimes.add(now - request.arrivedAt);
    events.schedule(now + serviceMs, request.id);
  }
}
