import type { EventQueue } from '../core/event-queue.ts';
import { encodeFailure } from '../core/failure.ts';
import { Fifo } from '../core/fifo.ts';
import type { ComponentMetrics } from '../metrics/component-metrics.ts';
import { activities } from '../metrics/trace.ts';
import type { LearnerQueueAdapter } from './learner-queue.ts';
import type { LocalCache } from './local-cache.ts';
import { RowLocks } from './row-locks.ts';
import {
  cancellable,
  inService,
  isOrphaned,
  replicaWrite,
  waitingForCore,
  waitingForSlot,
  write,
  type RequestPool,
} from '../core/request.ts';
import type { Request, Instance, InstanceCapacity } from '../core/state.ts';
import { spend } from '../metrics/tracing.ts';

/** What all instances of a component share. */
export interface InstanceSpec extends InstanceCapacity {
  events: EventQueue;
  requests: RequestPool;
  metrics: ComponentMetrics;
  /** The instances per shard, and the zones that they are spread across, or 0. */
  copies: number;
  zones: number;
  locksRows: boolean;
  learnerQueue: LearnerQueueAdapter | undefined;
}

/**
 * One server of a component. A request takes a slot, waits for a core, is served, and holds the slot until it
 * responds. Without a free slot it joins the backlog, and it is rejected if that is full. A write to a database
 * also holds the lock of its row while it waits for a core and is served.
 */
export class QueueingInstance implements Instance {
  readonly index: number = 0;
  readonly shard: number = 0;
  readonly copy: number = 0;
  readonly zone: number = 0;
  readonly spec: InstanceSpec;
  running = true;
  up = true;
  cutOff = false;
  healthy = true;
  slowdown = 1;
  errorRate = 0;
  lossRate = 0;
  inFlight = 0;
  unanswered = 0;
  delayed = 0;
  received = 0;
  admittedMs = 0;
  transferMs = 0;
  linkFreeAt = 0;
  connections = 0;
  localCache: LocalCache | undefined;
  /**
   * The sum of service end times minus the sum of start times. `busyMs` adds the missing ends of work in
   * progress.
   */
  #busyMs = 0;
  #busyCores = 0;
  #slots = 0;
  #usedSlots = 0;
  readonly #slotQueue = new Fifo();
  readonly #coreQueue = new Fifo();
  #locks: RowLocks | undefined;

  constructor(index: number, spec: InstanceSpec) {
    this.index = index;
    this.shard = Math.floor(index / spec.copies);
    this.copy = index % spec.copies;
    // The copies of a shard are in consecutive zones, and each shard starts one zone further.
    this.zone = spec.zones > 0 ? (this.shard + this.copy) % spec.zones : -1;
    this.spec = spec;
    this.errorRate = spec.errorRate;
    this.#slots = spec.slots;
  }

  get available(): boolean {
    return this.up && !this.cutOff;
  }

  get busyMs(): number {
    return this.#busyMs + this.#busyCores * this.spec.events.now;
  }

  admit(request: Request): boolean {
    const { events, metrics, slots, maxBacklog, learnerQueue } = this.spec;
    if (this.inFlight + this.delayed >= slots + maxBacklog) return false;
    request.instance = this;
    this.admittedMs += request.serviceMs;
    this.inFlight++;
    if (this.#usedSlots < this.#slots) {
      learnerQueue?.passThrough(request);
      this.#takeSlot(request);
    } else {
      metrics.backlog.increment(events.now);
      request.state = waitingForSlot;
      spend(request, activities.slot, events.now);
      this.#slotQueue.push(request);
    }
    return true;
  }

  acquireCore(request: Request): void {
    const { spec } = this;
    if (this.#busyCores < spec.cores) {
      this.#startService(request);
    } else {
      request.state = waitingForCore;
      spend(request, activities.core, spec.events.now);
      spec.metrics.backlog.increment(spec.events.now);
      this.#coreQueue.push(request);
    }
  }

  finishService(request: Request): void {
    const { events, metrics } = this.spec;
    this.#busyMs += events.now;
    this.#busyCores--;
    if (!this.#coreQueue.isEmpty) {
      metrics.backlog.decrement(events.now);
      this.#startService(this.#coreQueue.shift() as Request);
    }
    const next = request.op === write ? this.#locks?.release(request, events.now) : undefined;
    if (next !== undefined) this.acquireCore(next);
  }

  releaseSlot(): void {
    const { events, metrics } = this.spec;
    metrics.slots.decrement(events.now);
    if (--this.inFlight > --this.#usedSlots) this.#fillSlots();
  }

  loseSlots(count: number): void {
    this.#slots = Math.max(0, this.spec.slots - count);
    this.#fillSlots();
  }

  clear(): void {
    const { events, metrics } = this.spec;
    const { now } = events;
    let waiting = this.inFlight - this.#usedSlots + this.delayed;
    while (this.#slotQueue.shift());
    while (this.#coreQueue.shift()) waiting++;
    metrics.backlog.set(metrics.backlog.value - waiting, now);
    metrics.retrying.set(metrics.retrying.value - this.delayed, now);
    metrics.slots.set(metrics.slots.value - this.#usedSlots, now);
    this.spec.learnerQueue?.clear();
    this.#locks?.clear(now);
    this.localCache = undefined;
    this.#busyMs = this.busyMs;
    this.#busyCores = this.inFlight = this.#usedSlots = this.delayed = this.linkFreeAt = 0;
  }

  #fillSlots(): void {
    const { events, metrics, learnerQueue } = this.spec;
    while (this.#usedSlots < this.#slots && this.#usedSlots < this.inFlight) {
      metrics.backlog.decrement(events.now);
      this.#takeSlot(
        learnerQueue ? learnerQueue.next(this.#slotQueue) : (this.#slotQueue.shift() as Request),
      );
    }
  }

  #takeSlot(request: Request): void {
    const { events, requests, metrics, slots, locksRows } = this.spec;
    this.#usedSlots++;
    metrics.slots.increment(events.now);
    if (
      locksRows &&
      request.op === write &&
      !(this.#locks ??= new RowLocks(requests.all, metrics, slots)).acquire(request, events.now)
    )
      return;
    this.acquireCore(request);
  }

  #startService(request: Request): void {
    const { events, requests, metrics } = this.spec;
    const { now } = events;
    if (requests.anyAbandoned && request.op < replicaWrite && isOrphaned(request))
      this.#cancelOrWaste(request);
    const serviceMs = request.serviceMs * this.slowdown;
    this.#busyCores++;
    this.#busyMs -= now;
    request.state = inService;
    spend(request, activities.service, now);
    metrics.startedMs += serviceMs;
    if (request.op < replicaWrite) metrics.waitTimes.add(now - request.arrivedAt);
    events.schedule(now + serviceMs, request.id);
  }

  /** Nobody waits for a request that is about to be served. */
  #cancelOrWaste(request: Request): void {
    if ((request.flags & cancellable) === 0) {
      this.spec.metrics.wastedMs += request.serviceMs * this.slowdown;
      return;
    }
    request.failure = encodeFailure('timeout', request.component.index);
    this.admittedMs -= request.serviceMs;
    request.serviceMs = 0;
  }
}
