import type { TelemetrySpan, SpanOutcome, TraceSample } from '../../model/telemetry.ts';
import type { EventQueue } from '../core/event-queue.ts';
import type { Request } from '../core/state.ts';

/** The span of a request record. Records are reused, so `arrivedAt` tells whether it is still the same request. */
interface TracedRequest {
  span: TelemetrySpan;
  arrivedAt: number;
  parent: TelemetrySpan | undefined;
  /** Of a client's request: the sample that it may become part of. */
  sample?: TraceSample;
}

const durationOf = ({ startMs, endMs }: TelemetrySpan): number => endMs - startMs;

/** Builds a tree of spans for every request, and keeps the first and the slowest of each operation and interval. */
export class Tracer {
  readonly #events: EventQueue;
  readonly #window: { from: number; to: number };
  readonly #traced = new Map<Request, TracedRequest>();
  /** Of the current interval, by operation. */
  #samples: (TraceSample | undefined)[] = [];

  constructor(events: EventQueue, window: { from: number; to: number }) {
    this.#events = events;
    this.#window = window;
  }

  /** Ends an interval. Its traces keep growing until their requests end. */
  takeSamples(): TraceSample[] {
    const samples = this.#samples.filter((sample) => sample !== undefined);
    this.#samples = [];
    return samples;
  }

  startRequest(request: Request): void {
    const { index, traffic } = request.operation;
    const traced = this.#start(request, undefined);
    this.#samples[index] ??= { operation: traffic.name, first: traced.span, slowest: traced.span };
    traced.sample = this.#samples[index];
  }

  startCall(request: Request): TracedRequest {
    return this.#start(request, this.#find(request.parent)?.span);
  }

  /** Without `producer`, it is a further attempt at the same message. */
  startTask(message: Request, producer?: Request): void {
    const parent = producer ? this.#find(producer)?.span : this.#find(message)?.parent;
    const { span } = this.#start(message, parent);
    span.isTask = true;
    span.startMs = this.#events.now - this.#window.from;
  }

  end(request: Request, outcome: SpanOutcome): void {
    const found = this.#find(request);
    // A call that shares another one, or that never gets a connection, ends without having arrived.
    const { span, sample } = found?.span.outcome === 'unfinished' ? found : this.startCall(request);
    span.endMs = this.#events.now - this.#window.from;
    span.outcome = outcome;
    if (!sample) return;
    const isFirstToEnd = sample.slowest.outcome === 'unfinished';
    if (isFirstToEnd || durationOf(span) > durationOf(sample.slowest)) sample.slowest = span;
  }

  /** Ends the window. A request that is still running may already be the slowest. */
  finish(): void {
    for (const { span, sample } of this.#traced.values())
      if (sample && durationOf(span) > durationOf(sample.slowest)) sample.slowest = span;
  }

  #find(request: Request | undefined): TracedRequest | undefined {
    const traced = request && this.#traced.get(request);
    return traced?.arrivedAt === request?.arrivedAt ? traced : undefined;
  }

  #start(request: Request, parent: TelemetrySpan | undefined): TracedRequest {
    const { from, to } = this.#window;
    const { component, arrivedAt } = request;
    const span: TelemetrySpan = {
      part: component.id,
      isTask: false,
      startMs: arrivedAt - from,
      endMs: to - from,
      outcome: 'unfinished',
      children: [],
    };
    parent?.children.push(span);
    const traced = { span, arrivedAt, parent };
    this.#traced.set(request, traced);
    return traced;
  }
}
