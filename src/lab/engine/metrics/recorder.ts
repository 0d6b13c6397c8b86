import type { Design } from '../../model/design.ts';
import type { ComponentResult } from '../../model/result.ts';
import type { RunSettings } from '../core/run-settings.ts';
import { failureCodeCount } from '../core/failure.ts';
import { delayed, free, notJudged, replicating } from '../core/request.ts';
import type { Simulation } from '../core/simulation.ts';
import { DataTracker } from '../data/data-tracker.ts';
import { degraded } from '../data/obligations.ts';
import { Monitor } from '../monitoring/monitor.ts';
import { componentResult } from './component-result.ts';
import { watchForMiss } from './certain-miss.ts';
import { OperationMetrics } from './operation-metrics.ts';
import { faultChanges, suspendedIntervals } from './stability.ts';
import { CallTrace } from './trace.ts';
import type { Instance, Request } from '../core/state.ts';
import { takeTrace } from './tracing.ts';

type RecorderOptions = RunSettings & {
  /** One request in this many is traced. */
  traceInterval: number;
};

/** A component at one instant. The first five values are cumulative. */
export interface ComponentSample {
  busyMs: number;
  slotMs: number;
  instanceMs: number;
  calls: number;
  failed: number;
  backlog: number;
  available: number;
  /** By call that it makes; cumulative. */
  arrivals: number[];
  running: number;
  /** The most core time that one instance has used since the previous sample. */
  busiestMs: number;
}

/** A group of requests, and the sum of the traces of its sample. */
export interface TraceTotals {
  requests: number;
  traced: number;
  sum: CallTrace;
}

/** Records the requests sent in the measurement window, `from` to `to`, and follows each to completion. */
export class MetricsRecorder {
  from = 0;
  to = 0;
  readonly intervalMs: number;
  readonly sim: Simulation;
  /** By operation. */
  readonly operations: OperationMetrics[];
  readonly data: DataTracker;
  readonly monitor: Monitor | undefined;
  /** By component index: taken at the start of the window and at the end of each interval. */
  readonly samples: ComponentSample[][] = [];
  /** Taken at the end of each interval, per instance of the watched component. */
  readonly inFlight: number[][] = [];
  /** By component ID. Set when the window ends. */
  results: Record<string, ComponentResult> = {};
  /** By failure code: the count, and when the last of those requests was sent. */
  readonly failures: Float64Array;
  readonly lastFailures: Float64Array;
  readonly failed: TraceTotals = { requests: 0, traced: 0, sum: new CallTrace(0) };
  readonly slow: TraceTotals = { requests: 0, traced: 0, sum: new CallTrace(0) };
  /** Successful responses during the window, including late ones. */
  responses = 0;
  /** Requests sent in the window that have not finished. */
  outstanding = 0;
  ended = false;
  /** Whether the run hit the limit on events or memory. */
  aborted = false;
  /** Whether the run ended early because it was certain to miss the objective. */
  stopped = false;
  /** By component and instance: the core time used until the window started, and until the last sample. */
  #busyMsAtStart: number[][] = [];
  readonly #busyMs: Float64Array[] = [];
  /** By operation: the period in which `recoverMs` suspends its objectives, and the start of the first fault. */
  readonly #suspensions: { from: number; to: number }[];
  readonly #firstFaultAt: number;
  readonly #traceInterval: number;
  #untilTrace = 1;

  constructor(sim: Simulation, design: Design, options: RecorderOptions) {
    const { warmUpMs: from, ms, moments: count, watch } = options;
    const intervalMs = ms / count;
    this.sim = sim;
    this.from = from;
    this.to = from + ms;
    this.intervalMs = intervalMs;
    this.#traceInterval = options.traceInterval;
    this.failures = new Float64Array(failureCodeCount(sim.components.length));
    this.lastFailures = this.failures.slice();
    this.operations = sim.operations.map(
      (one) => new OperationMetrics(one, design.objective, { from, intervalMs, count }),
    );
    const changes = faultChanges(options.faults, ms);
    this.#firstFaultAt = from + Math.min(...changes);
    this.#suspensions = this.operations.map(({ objective }) => {
      const suspended = suspendedIntervals(objective, changes, intervalMs);
      return { from: from + suspended.from * intervalMs, to: from + suspended.to * intervalMs };
    });
    this.data = new DataTracker(sim, this.operations);
    const watched = sim.components.find(({ id }) => id === watch);
    const isCertainMiss = options.stopOnMiss ? watchForMiss(design, this.operations, options) : undefined;
    const endInterval = (done: number): void => {
      this.#sample();
      this.inFlight.push(watched?.instances.map(({ inFlight }) => inFlight) ?? []);
      this.stopped = done < count && (isCertainMiss?.(done) ?? false);
      if (done === count || this.stopped) this.#end();
      else
        sim.actions.at(done + 1 === count ? this.to : from + (done + 1) * intervalMs, () =>
          endInterval(done + 1),
        );
    };
    sim.actions.at(from, () => this.#begin());
    this.monitor = options.monitored ? new Monitor(sim, options) : undefined;
    sim.actions.at(from + intervalMs, () => endInterval(1));
  }

  /** Whether the event loop can stop. */
  get isDone(): boolean {
    return this.ended && (this.outstanding === 0 || this.stopped);
  }

  /** Whether `recoverMs` exempts a request. One that is in progress when the first fault starts is exempt too. */
  isExempt(operation: number, sentAt: number, finishedAt: number): boolean {
    const { from = 0, to = 0 } = this.#suspensions[operation] ?? {};
    return from < to && sentAt < to && (sentAt >= from || finishedAt >= this.#firstFaultAt);
  }

  recordSent(request: Request): void {
    const measured = this.#isMeasured(request);
    this.data.begin(request, measured);
    if (!measured) return;
    this.outstanding++;
    if (--this.#untilTrace > 0) return;
    this.#untilTrace = this.#traceInterval;
    request.trace = new CallTrace(request.arrivedAt);
  }

  /** Returns the totals that count the request, if it has failed or was slow. */
  recordFinished(request: Request): TraceTotals | undefined {
    const { now } = this.sim.events;
    const measured = this.#isMeasured(request);
    if (request.failure === 0) this.data.end(request, measured);
    const { failure, arrivedAt: sentAt, operation, served } = request;
    if (failure === 0) this.recordResponse();
    if (!measured) return undefined;
    this.outstanding--;
    const metrics = this.operations[operation.index] as OperationMetrics;
    const isExempt = this.isExempt(operation.index, sentAt, now);
    // The middle of the first exempt interval is safe from rounding.
    const firstExempt = (this.#suspensions[operation.index]?.from ?? 0) + this.intervalMs / 2;
    const interval = metrics.intervalAt(isExempt ? Math.max(sentAt, firstExempt) : sentAt);
    interval.sent++;
    if (failure !== 0) {
      (this.failures[failure] as number)++;
      this.lastFailures[failure] = Math.max(sentAt, this.lastFailures[failure] as number);
      return addTrace(this.failed, request, now);
    }
    interval.good++;
    metrics.latency.add(now - sentAt);
    interval.latency.add(now - sentAt);
    if ((served & degraded) !== 0 || (operation.obligations.wanted & ~served) !== 0) metrics.degraded++;
    if (now - sentAt > metrics.slowMs) {
      interval.slow++;
      // A request that no limit applies to must not decide the blame.
      if (!isExempt || metrics.objective.faultP99Ms !== undefined) return addTrace(this.slow, request, now);
    }
    return undefined;
  }

  /** Counts a successful response towards the throughput, whether or not the client still waits for it. */
  recordResponse(): void {
    const { now } = this.sim.events;
    if (now >= this.from && now < this.to) this.responses++;
  }

  finish(): this {
    this.data.finish();
    return this;
  }

  /** Ends the run early. Outstanding requests are not counted. */
  abort(): this {
    this.aborted = true;
    if (this.samples.length === 0) {
      this.from = this.sim.events.now;
      this.#begin();
    }
    if (!this.ended) this.#end();
    return this.finish();
  }

  #isMeasured({ arrivedAt, flags }: Request): boolean {
    return arrivedAt >= this.from && arrivedAt < this.to && (flags & notJudged) === 0;
  }

  #begin(): void {
    const { components, events } = this.sim;
    for (const { metrics, instances, calls } of components) {
      metrics.reset(events.now);
      for (const call of calls) call.arrivals = 0;
      for (const instance of instances) instance.admittedMs = instance.transferMs = 0;
    }
    this.#sample();
    this.#busyMsAtStart = this.#busyMs.map((used) => [...used]);
  }

  /** Closes the measurement window. */
  #end(): void {
    const { components, events } = this.sim;
    this.ended = true;
    this.to = events.now;
    this.#addUnfinishedDelays();
    const { from, to } = this;
    this.results = Object.fromEntries(
      components.map((component) => [
        component.id,
        componentResult(component, { from, to, busyMsAtStart: this.#busyMsAtStart[component.index] ?? [] }),
      ]),
    );
  }

  /**
   * A run can end before the slowest messages and replica writes do. Those that are already known to be slower
   * than the rest count with the least delay that they can have.
   */
  #addUnfinishedDelays(): void {
    const { components, requests, events } = this.sim;
    const p99 = components.map(({ metrics }) => metrics.delays.quantile(0.99));
    for (const { state, component, call, arrivedAt } of requests.all) {
      const isMessage = component.isQueue && call === undefined && state !== free && state <= delayed;
      if (!isMessage && state !== replicating) continue;
      const { config } = component;
      const ms = Math.max(events.now - arrivedAt, config.kind === 'database' ? config.lagMs : 0);
      if (ms > (p99[component.index] as number)) component.metrics.delays.add(ms);
    }
  }

  #sample(): void {
    const { components, events } = this.sim;
    this.samples.push(
      components.map(({ instances, running, metrics, calls, index }) => ({
        ...sampleCores(instances, (this.#busyMs[index] ??= new Float64Array(instances.length))),
        running: running.length,
        slotMs: metrics.slots.area(events.now),
        instanceMs: metrics.running.area(events.now),
        calls: metrics.calls,
        failed: metrics.failed,
        backlog: metrics.backlog.value,
        available: running.reduce((sum, { available }) => sum + Number(available), 0),
        arrivals: calls.map(({ arrivals }) => arrivals),
      })),
    );
  }
}

/** Updates `used`, the core time of each instance at the previous sample. */
function sampleCores(instances: Instance[], used: Float64Array): { busyMs: number; busiestMs: number } {
  let total = 0;
  let most = 0;
  for (const { busyMs, index } of instances) {
    total += busyMs;
    most = Math.max(most, busyMs - (used[index] as number));
    used[index] = busyMs;
  }
  return { busyMs: total, busiestMs: most };
}

function addTrace(totals: TraceTotals, request: Request, now: number): TraceTotals {
  totals.requests++;
  const trace = takeTrace(request, now);
  if (!trace) return totals;
  totals.traced++;
  totals.sum.absorb(trace);
  return totals;
}
