import type { Random } from '../../random.ts';
import type { Crash, Fault } from '../fault.ts';
import type { SimNode } from '../node.ts';
import type { PlainData } from '../plain.ts';
import type { Scheduled } from './event-queue.ts';
import type { Operation } from '../run.ts';

const { ceil, floor } = Math;

/** A node's own clock, in whole ms: it may run faster or slower than virtual time, and never goes back. */
class LocalClock {
  #rate = 1;
  #base = 0;
  #since = 0;

  /** What the clock shows at a virtual time. */
  read(now: number): number {
    return floor(this.#base + (now - this.#since) * this.#rate);
  }

  /** From `now` on the clock runs `rate` times as fast as virtual time. */
  setRate(rate: number, now: number): void {
    this.#base += (now - this.#since) * this.#rate;
    this.#since = now;
    this.#rate = rate;
  }

  /** How much virtual time passes in `ms` by this clock, rounded up to whole ms. */
  toVirtual(ms: number): number {
    return ceil(ms / this.#rate);
  }
}

/** A node's disk: what is written is seen at once, and survives a crash once it is synced. */
class NodeDisk {
  readonly #writesThrough: boolean;
  readonly #durable = new Map<string, PlainData | undefined>();
  #visible = new Map<string, PlainData | undefined>();
  #unsynced: [key: string, value: PlainData | undefined][] = [];

  constructor(writesThrough: boolean) {
    this.#writesThrough = writesThrough;
  }

  get(key: string): PlainData | undefined {
    return this.#visible.get(key);
  }

  set(key: string, value: PlainData | undefined): void {
    this.#visible.set(key, value);
    if (this.#writesThrough) this.#durable.set(key, value);
    else this.#unsynced.push([key, value]);
  }

  sync(): void {
    for (const [key, value] of this.#unsynced) this.#durable.set(key, value);
    this.#unsynced = [];
  }

  /** Loses what is not synced but for the oldest `kept` writes, and returns how many writes were lost. */
  crash(kept: number): number {
    const lost = this.#unsynced.splice(kept).length;
    this.sync();
    this.#visible = new Map(this.#durable);
    return lost;
  }
}

/** Something that will come to a process. One shape for all kinds: the loop over them is where time goes. */
export interface Task extends Scheduled {
  readonly kind: 'start' | 'deliver' | 'timer' | 'request';
  readonly process: NodeProcess;
  /** Of a message, its sender. */
  readonly from: NodeProcess | undefined;
  /** The message or request; the timer's name. */
  readonly data: unknown;
  /** The event that it goes back to in the trace; a request's number. */
  readonly cause: number;
  /** It has arrived already, and had to wait. */
  deferred: boolean;
  cancelled: boolean;
}

/** A node's life from a start to a crash. What it does counts only while it is the one that runs. */
export interface Incarnation {
  readonly process: NodeProcess;
  instance: SimNode | undefined;
}

/** What remains of a node through all its lives, and what faults do to it. */
export class NodeProcess {
  readonly id: string;
  /** The place in the list of nodes. */
  readonly index: number;
  readonly disk: NodeDisk;
  readonly random: Random;
  readonly clock = new LocalClock();
  /** Absent while the node is down. */
  incarnation: Incarnation | undefined;
  incarnations = 0;
  /** What was seen of it last. */
  state: PlainData | undefined;
  readonly timers = new Map<string, Task>();
  /** What clients wait to hear, by the number of their request. */
  readonly pendingRequests = new Map<number, Operation>();
  /** The crashes that keep it down. */
  readonly activeCrashes = new Set<Fault>();
  /** A crash that strikes in the middle of its work, after so many more effects. */
  pendingCrash: { readonly fault: Crash; readonly order: number; effects: number } | undefined;
  paused = false;
  /** What came while it was paused. */
  waiting: Task[] = [];
  lag = 0;
  handled = 0;
  sent = 0;

  constructor(id: string, index: number, writesThrough: boolean, random: Random) {
    this.id = id;
    this.index = index;
    this.disk = new NodeDisk(writesThrough);
    this.random = random;
  }

  cancelTimer(name: string): void {
    const timer = this.timers.get(name);
    if (!timer) return;
    timer.cancelled = true;
    this.timers.delete(name);
  }

  cancelTimers(): void {
    for (const timer of this.timers.values()) timer.cancelled = true;
    this.timers.clear();
  }
}
