import type {
  DataResult,
  Explanation,
  Stability,
  ObjectiveViolation,
  LatencySummary,
  TimelineEntry,
} from './findings.ts';
import type { HandlerFindings } from './handler-findings.ts';
import type { TelemetryInterval } from './telemetry.ts';

/** Why a request failed, at the component where the failure started. */
export const failureCauses = [
  'timeout', // the caller gave up
  'refused', // slots and queue were full
  'limited', // rejected by a rate limiter
  'open', // a circuit breaker was open
  'down', // no instance was up
  'error', // the component returned an error
  'incomplete', // the response lacked the stored value, or skipped a component that the operation needs
  'own', // the learner's code threw
] as const;
export type FailureCause = (typeof failureCauses)[number];

/** The requests that failed for one cause at one component. `share` is relative to all requests sent. */
export interface FailedRequests {
  cause: FailureCause;
  part: string;
  count: number;
  share: number;
  /** When the last of them was sent. */
  lastMs?: number;
}

/**
 * One component's metrics over the measurement window. Shares are from 0 to 1. Metrics that its kind lacks are
 * omitted.
 */
export interface ComponentResult {
  /** The arrival rate, including retries. */
  perSecond: number;
  /** The rate of each call that it makes, in order, including retries and hedged requests. */
  callRates?: number[];
  /** Mean CPU utilisation over all instances. 0 for kinds without cores. */
  busy: number;
  /**
   * The utilisation of the busiest instance. A value far above `busy` indicates a hot key or poor load
   * balancing.
   */
  busiest: number;
  /** Admitted work, including retries, divided by capacity. Above 1, the backlog grows. */
  asked: number;
  /** The same for the most loaded instance. */
  askedMost: number;
  /** Set if it is in `explanation.overloads`: its demand divided by its capacity. */
  demand?: number;
  /** The mean share of slots in use. */
  slots: number;
  /** The mean and maximum backlog: requests that wait for a slot, core, row lock, pool connection or retry. */
  queue: number;
  longestQueue: number;
  /** Queueing delay: from arrival to the start of service. */
  waitMs: LatencySummary;
  /** Response time, including downstream calls. */
  tookMs: LatencySummary;
  /** Calls that this component itself rejected or failed. */
  failed: number;
  /** The share of its work that was started after the caller had given up. */
  wasted: number;
  /** Object stores: the share of calls that are writes, which cost more. */
  writes?: number;
  /** Caches and CDNs. */
  hitRatio?: number;
  /** Services with persistent connections: open connections divided by capacity. */
  connections?: number;
  /** Replicated databases: replication lag. */
  lagMs?: LatencySummary;
  /** Queues: the time from enqueue to completion. */
  queuedMs?: LatencySummary;
  /** Queues: the mean number of messages that wait for a delayed retry. */
  retryQueue?: number;
  /** Queues: accepted messages that were discarded, and those kept in the dead-letter queue. */
  dropped?: number;
  deadLetters?: number;
  /** Optional calls whose failure started here. */
  degraded?: number;
  /** Autoscaled services: the mean number of instances that are paid for. */
  instances?: number;
  /** The utilisation of the busiest instance's network link, if payloads pass through it. */
  network?: number;
  /** Databases: the mean number of writes that wait for a row lock. */
  lockQueue?: number;
  /** The mean number of its calls that wait for a connection from a pool. */
  poolQueue?: number;
  /** The share of arrivals that are due to a retry or a hedged request, here or upstream. */
  retries?: number;
  /** What budgets did not allow: hedges of calls to it, and retries of failures that started here. */
  deniedHedges?: number;
  deniedRetries?: number;
  /** Memory for cached entries, per instance. */
  memoryGb?: number;
  /** Databases and object stores: the payloads that they hold at this write rate, without replicas. */
  storedGb?: number;
  /** The mean payload of a call, if any call has one. */
  kb?: number;
  /** Payloads sent to clients, other than by a CDN. */
  egressKbPerSecond?: number;
  /** The first error that the learner's code threw. */
  threw?: string;
  /** Dollars per month at this load. */
  cost: number;
}

/** One interval of the time series. Rates are per second. */
export interface IntervalResult {
  /** Its start, relative to the start of the measurement window. */
  atMs: number;
  /** Requests sent by clients, excluding retries, and those of them that succeeded in time. */
  sent: number;
  good: number;
  /** `sent` by the ID of the clients, if the design has several. */
  offeredBy?: Record<string, number>;
  /** Of the requests sent in this interval. */
  p99Ms: number;
  /** CPU utilisation, by component ID. */
  busy: Record<string, number>;
  /** The utilisation of the busiest instance, by ID of each component that has cores. */
  busiest?: Record<string, number>;
  /** The mean share of slots in use, by component ID. */
  slots?: Record<string, number>;
  /** The backlog at its end, by component ID. */
  queue: Record<string, number>;
  /** The arrival rate including retries, by component ID. */
  perSecond: Record<string, number>;
  /** The rate of calls that failed there, and not downstream, by ID of each component that has any in the run. */
  failed?: Record<string, number>;
  /** The rate of each call, by the ID of its caller. */
  callRates?: Record<string, number[]>;
  /** The instances that are running and reachable at its end, by ID of each component that has cores. */
  instances: Record<string, number>;
  /** The components with instances that are crashed or unreachable at its start. Omitted if there are none. */
  outages?: Record<string, { down: number; of: number }>;
  /** Counts of what went wrong with the data of the requests sent in this interval. */
  lost: number;
  stale: number;
  duplicates?: number;
  deadLetters?: number;
  /** Requests in flight at its end, per instance of the component named in `watch`. */
  present?: number[];
}

/** The outcome of the requests of one named operation, or of a whole run. */
export interface OperationResult {
  /** Requests: `sent` = `good` + all failures. */
  sent: number;
  good: number;
  /** The error rate. */
  errors: number;
  /** The share of successful responses that lack an optional part. */
  degraded: number;
  /** End-to-end latency of successful requests, from the scheduled arrival and across all attempts. */
  latencyMs: LatencySummary;
  data: DataResult;
  stability: Stability;
}

/**
 * The metrics of one run, over the requests sent in the measurement window. Results come back from
 * `/lab/scene.js`, which may be from another release: do not rename the fields.
 */
export interface SimulationResult extends OperationResult {
  /** The load factor. */
  load: number;
  /** The length of the measurement window. */
  seconds: number;
  /** Requests sent per second, excluding retries. */
  offered: number;
  /** The same by the ID of the clients, if the design has several. */
  offeredBy?: Record<string, number>;
  /** Successful responses per second, including those that arrived after the timeout. */
  throughput: number;
  /** Requests per second that succeeded in time. */
  goodput: number;
  /** The causes of errors, the most frequent first. */
  failures: FailedRequests[];
  /** Whether the objective is met, and a sentence for each violation. */
  met: boolean;
  missed: string[];
  /** The same violations as data. */
  violations: ObjectiveViolation[];
  /** False if the run was cut short, or is too short to show what the objective asks. `met` is then false. */
  judged: boolean;
  /** Set if `stopOnMiss` ended the run. The result then covers only `seconds`. */
  stoppedEarly?: true;
  /** By name. Empty if the clients have no named operations. */
  operations: Record<string, OperationResult>;
  explanation: Explanation;
  /** Set if the design has handlers. */
  handlers?: HandlerFindings;
  parts: Record<string, ComponentResult>;
  /** Dollars per month for all components. */
  cost: number;
  /** The time series: equal intervals, 60 by default. */
  moments: IntervalResult[];
  /** Set if the run was `monitored`. It has the same intervals. */
  telemetry?: TelemetryInterval[];
  /** The timeline. */
  happenings: TimelineEntry[];
}

/** The capacity limit of a design. */
export interface LoadLimit {
  /** The highest load that meets the objective, as a factor and in requests per second. Accurate to about 5 %. */
  load: number;
  perSecond: number;
  /** The bottleneck above that load, with an explanation. Undefined if the highest load tried still passes. */
  gives?: { part: string; how: string };
}
