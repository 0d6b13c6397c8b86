import type { ComponentResult } from '../../model/result.ts';
import { failureCodeCount } from '../core/failure.ts';
import type { ScheduledAction } from '../core/faults.ts';
import { Histogram } from './histogram.ts';
import { componentResult } from './component-result.ts';
import type { ComponentState } from '../components/component-state.ts';
import type { RunSettings } from '../core/event-loop.ts';
import type { Simulation } from '../core/simulation.ts';

type RecorderOptions = 'warmUpMs' | 'ms' | 'moments' | 'watch';

/** A component at one instant: its cumulative core time and its backlog. */
interface ComponentSample {
  busyMs: number;
  backlog: number;
}

/** The outcome of the requests that clients sent in one interval of the run. */
interface Interval {
  sent: number;
  good: number;
  latency: Histogram;
  /** Taken at the end of the interval, by component index. */
  samples: ComponentSample[];
  /** Taken at the end of the interval, per instance of the watched component. */
  inFlight: number[];
}

/** Records the requests sent in the measurement window, `from` to `to`, and follows each to completion. */
export class Recorder {
  from: number;
  to: number;
  readonly intervalMs: number;
  readonly sim: Simulation;
  readonly intervals: Interval[];
  /** Taken at the start of the window, by component index. */
  initialSamples: ComponentSample[] = [];
  /** By component ID. Set when the window ends. */
  results: Record<string, ComponentResult> = {};
  readonly latency = new Histogram(7);
  readonly failures: Float64Array;
  /** Successful responses during the window, including late ones. */
  responses = 0;
  /** Requests sent in the window that have not finished. */
  outstanding = 0;
  ended = false;
  /** Whether the run hit the limit on events or memory. */
  aborted = false;
  #busyMsAtStart: number[][] = [];
  readonly #watched: ComponentState | undefined;

  constructor(sim: Simulation, { warmUpMs, ms, moments, watch }: Pick<RunSettings, RecorderOptions>) {
    this.sim = sim;
    this.from = warmUpMs;
    this.to = warmUpMs + ms;
    this.intervalMs = ms / moments;
    this.#watched = sim.components.find(({ id }) => id === watch);
    this.failures = new Float64Array(failureCodeCount(sim.components.length));
    this.intervals = Array.from({ length: moments }, () => ({
      sent: 0,
      good: 0,
      latency: new Histogram(5),
      samples: [],
      inFlight: [],
    }));
  }

  /** Takes samples at the start of the window and at the end of each interval. */
  get actions(): ScheduledAction[] {
    const ends = this.intervals.map((interval, index) => ({
      at: index === this.intervals.length - 1 ? this.to : this.from + (index + 1) * this.intervalMs,
      run: () => {
        interval.samples = this.#sample();
        interval.inFlight = this.#watched?.instances.map(({ inFlight }) => inFlight) ?? [];
      },
    }));
    return [{ at: this.from, run: () => this.#begin() }, ...ends, { at: this.to, run: () => this.end() }];
  }

  recordSent(): void {
    if (!this.#isMeasuring()) return;
    this.outstanding++;
  }

  /** `failure` is 0 for a success. */
  recordFinished(sentAt: number, failure: number): void {
    const { now } = this.sim.events;
    if (failure === 0 && this.#isMeasuring()) this.responses++;
    if (sentAt < this.from || sentAt >= this.to) return;
    this.outstanding--;
    const index = Math.floor((sentAt - this.from) / this.intervalMs);
    const interval = this.intervals[Math.min(index, this.intervals.length - 1)];
    if (interval) interval.sent++;
    if (failure === 0) {
      this.latency.add(now - sentAt);
      interval?.latency.add(now - sentAt);
      if (interval) interval.good++;
    } else (this.failures[failure] as number)++;
  }

  recordLateResponse(): void {
    if (this.#isMeasuring()) this.responses++;
  }

  /** Ends the run early. Outstanding requests are not counted. */
  abort(): void {
    this.aborted = true;
    if (this.ended) return;
    if (this.initialSamples.length === 0) {
      this.from = this.sim.events.now;
      this.#begin();
    }
    this.end();
  }

  /** Closes the measurement window. */
  end(): void {
    const { now } = this.sim.events;
    this.ended = true;
    this.to = now;
    this.results = Object.fromEntries(
      this.sim.components.map((component) => [
        component.id,
        componentResult(component, {
          from: this.from,
          to: now,
          busyMsAtStart: this.#busyMsAtStart[component.index] ?? [],
        }),
      ]),
    );
  }

  #isMeasuring(): boolean {
    const { now } = this.sim.events;
    return now >= this.from && now < this.to;
  }

  #begin(): void {
    const { components, events } = this.sim;
    for (const { metrics, instances } of components) {
      metrics.reset(events.now);
      for (const instance of instances) instance.admittedMs = 0;
    }
    this.#busyMsAtStart = components.map(({ instances }) => instances.map(({ busyMs }) => busyMs));
    this.initialSamples = this.#sample();
  }

  #sample(): ComponentSample[] {
    return this.sim.components.map(({ instances, metrics }) => ({
      busyMs: instances.reduce((sum, { busyMs }) => sum + busyMs, 0),
      backlog: metrics.backlog.value,
    }));
  }
}
