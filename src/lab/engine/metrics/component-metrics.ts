import { Histogram } from './histogram.ts';

/** A number that goes up and down by one, and its average over time. */
export class Gauge {
  value = 0;
  max = 0;
  /** The area under the curve, less what the present height adds to it later. */
  #area = 0;

  increment(time: number): void {
    this.#area -= time;
    if (++this.value > this.max) this.max = this.value;
  }

  decrement(time: number): void {
    this.#area += time;
    this.value--;
  }

  /** The area under the curve up to now. */
  area(time: number): number {
    return Math.max(0, this.#area + this.value * time); // what is next to nothing may round to less
  }

  /** Begins to measure anew at this time. */
  reset(time: number): void {
    this.max = this.value;
    this.#area = -this.value * time;
  }
}

/** What is measured at one part. */
export class ComponentMetrics {
  /** Visits that wait for a slot or a core, and those that have a slot. */
  readonly backlog = new Gauge();
  readonly slots = new Gauge();
  calls = 0;
  writes = 0;
  /** Work in ms: all that was begun, and of that what nobody waited for. */
  startedMs = 0;
  wastedMs = 0;
  /** Calls that failed here, not at others. */
  failed = 0;
  hits = 0;
  misses = 0;
  waitTimes = new Histogram(5);
  responseTimes = new Histogram(5);
  /** Lag of replicas, or time that messages spent. */
  delays = new Histogram(5);

  reset(time: number): void {
    this.backlog.reset(time);
    this.slots.reset(time);
    this.calls = this.writes = this.startedMs = this.wastedMs = this.failed = this.hits = this.misses = 0;
    this.waitTimes = new Histogram(5);
    this.responseTimes = new Histogram(5);
    this.delays = new Histogram(5);
  }
}
