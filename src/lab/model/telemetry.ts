/**
 * What a monitoring system would record of a run. Unlike the rest of a result, it assigns no blame: an event counts
 * when it happens, and a failure counts at every component whose caller sees it.
 */

/** Counts of the requests that arrived in an interval, and of those that ended in it. Each retry is a request. */
export interface RequestCounts {
  requests: number;
  /** Answered with a failure, wherever that started. */
  errors: number;
  /** Not answered before the caller gave up. */
  timeouts: number;
  /** How long callers waited, whatever the outcome. Omitted if no request ended. */
  latencyMs?: { p50: number; p99: number };
}

/** One component in one interval. For clients, a request is what a user asks for, with all its attempts. */
export interface ComponentTelemetry extends RequestCounts {
  /** At the end of the interval, before any fault that starts or ends just then. */
  reachableInstances: number;
  backlog: number;
  waitingForLock: number;
  waitingForConnection: number;
  /** Lookups in a cache. */
  hits: number;
  misses: number;
  /** Attempts of a queue's workers. */
  completedTasks: number;
  failedTasks: number;
  /** The mean replication lag, or the mean time from enqueue to completion. Omitted if nothing completed. */
  delayMs?: number;
}

/** A span is `unfinished` if the measurement window ends first. */
export type SpanOutcome = 'ok' | 'miss' | 'error' | 'rejected' | 'timeout' | 'cancelled' | 'unfinished';

/** A client's request, an attempt at a call, or an attempt at a task, which includes its wait in the queue. */
export interface TelemetrySpan {
  /** The ID of the clients, the callee or the queue. */
  part: string;
  isTask: boolean;
  /** Relative to the start of the measurement window. */
  startMs: number;
  endMs: number;
  outcome: SpanOutcome;
  children: TelemetrySpan[];
}

/** The traces of two requests of one operation. They can be the same one. */
export interface TraceSample {
  operation: string | undefined;
  first: TelemetrySpan;
  slowest: TelemetrySpan;
}

export interface TelemetryInterval {
  /** The requests of all clients. */
  system: RequestCounts;
  parts: Record<string, ComponentTelemetry>;
  /** Of the requests that were sent in the interval. */
  traces: TraceSample[];
}
