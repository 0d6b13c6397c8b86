import type { PartResult } from '../../model/result.ts';
import { failureCodeCount } from '../core/failure.ts';
import type { ScheduledAction } from '../core/faults.ts';
import { Histogram } from './histogram.ts';
import { componentResult } from './component-result.ts';
import type { ComponentState } from '../components/component-state.ts';
import type { RunSettings } from '../core/event-loop.ts';
import type { Simulation } from '../core/simulation.ts';

type RecorderOptions = 'warmUpMs' | 'ms' | 'moments' | 'watch';

/** A part at one moment: the time that its cores were at work so far, and how many visits wait. */
export interface ComponentSample {
  busyMs: number;
  backlog: number;
}

/** What clients saw of the requests that they sent in one stretch of the run. */
export interface Interval {
  sent: number;
  good: number;
  latency: Histogram;
  /** At its end, by index of the part. */
  samples: ComponentSample[];
  /** At its end, by machine of the part that is watched. */
  inFlight: number[];
}

/** Counts what is asked in the measured time, from `from` to `to`, and follows it to its end. */
export class Recorder {
  from: number;
  to: number;
  /** The length of a stretch. */
  readonly intervalMs: number;
  readonly sim: Simulation;
  readonly intervals: Interval[];
  /** At the beginning, by index of the part. */
  initialSamples: ComponentSample[] = [];
  /** By id; read when the measured time is over. */
  results: Record<string, PartResult> = {};
  readonly latency = new Histogram(7);
  readonly failures: Float64Array;
  sent = 0;
  /** Answers in the measured time, in time and too late. */
  responses = 0;
  /** Requests of the measured time that have no answer so far. */
  outstanding = 0;
  ended = false;
  /** Whether the run was too large to be played to its end. */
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

  /** When it looks at the parts. */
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
    this.sent++;
    this.outstanding++;
  }

  /** A request is over: it failed for this reason, or for none. */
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

  /** The run ends before its time; what has no answer then is not counted. */
  abort(): void {
    this.aborted = true;
    if (this.ended) return;
    if (this.initialSamples.length === 0) {
      this.from = this.sim.events.now;
      this.#begin();
    }
    this.end();
  }

  /** The measured time is over. */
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
