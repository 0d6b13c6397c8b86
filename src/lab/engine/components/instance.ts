import type { EventQueue } from '../core/event-queue.ts';
import { encodeFailure } from '../core/failure.ts';
import { Fifo } from '../core/fifo.ts';
import type { ComponentMetrics } from '../metrics/component-metrics.ts';
import type { LearnerQueueAdapter } from './learner-queue.ts';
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

/** What all instances of a component share. */
export interface InstanceSpec {
  events: EventQueue;
  requests: RequestPool;
  metrics: ComponentMetrics;
  cores: number;
  slots: number;
  maxBacklog: number;
  /** Whether queued work is skipped when its caller has given up. */
  dropsAbandoned: boolean;
  learnerQueue: LearnerQueueAdapter | undefined;
}

/**
 * One server of a component. A request takes a slot, waits for a core, is served, and holds the slot until it
 * responds. Without a free slot it joins the backlog, and it is rejected if that is full.
 */
export class Instance {
  /** Its position in the component's `instances`. */
  readonly index: number;
  readonly spec: InstanceSpec;
  up = true;
  /** Requests at this instance, queued or not. Load balancers choose by it. */
  inFlight = 0;
  /** The total service time of the admitted requests. */
  admittedMs = 0;
  /** Open client connections, idle or not. */
  connections = 0;
  /** Multiplies service times during a `slow` fault. */
  slowdown = 1;
  /**
   * The sum of service end times minus the sum of start times. `busyMs` adds the missing ends of work in
   * progress.
   */
  #busyMs = 0;
  #busyCores = 0;
  readonly #slotQueue = new Fifo();
  readonly #coreQueue = new Fifo();

  constructor(index: number, spec: InstanceSpec) {
    this.index = index;
    this.spec = spec;
  }

  /** Core time used since the start of the run. */
  get busyMs(): number {
    return this.#busyMs + this.#busyCores * this.spec.events.now;
  }

  /** Returns false if the request is rejected. */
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

  /** Starts serving a request that has a slot or needs none, or queues it for a core. */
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

  releaseCore(): void {
    this.#busyMs += this.spec.events.now;
    this.#busyCores--;
    if (!this.#coreQueue.isEmpty) this.#handOverCore();
  }

  releaseSlot(): void {
    const { events, metrics, slots } = this.spec;
    if (--this.inFlight < slots) metrics.slots.decrement(events.now);
    else this.#handOverSlot();
  }

  /** Empties the instance after a crash. The caller must fail the requests that were in it. */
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
