import type { ComponentFault } from './design.ts';
import type { Overload } from './overload.ts';

/** What happened to the data of the requests sent in the measurement window. All but the last are counts. */
export interface DataResult {
  /** Writes for which the client received a success: `stored` + `pending` + `deadLetters` + `lost`. */
  acknowledged: number;
  stored: number;
  /** Still on their way, as in a queue, when the run ended. */
  pending: number;
  deadLetters: number;
  lost: number;
  /** Writes that took effect more than once, whether acknowledged or not. */
  duplicates: number;
  /** Successful reads, and those that missed a write which was acknowledged before they were sent. */
  reads: number;
  stale: number;
  /** Stale reads that exceed the objective's `staleMs`. */
  tooStale: number;
  /** Reads of what the same user had just written, and those that missed that write. */
  ownReads: number;
  ownStale: number;
  /** Of stale reads: for how long the returned value had been out of date. */
  staleMs: LatencySummary;
}

/** The requests sent in one period of a run. */
export interface WindowResult {
  atMs: number;
  forMs: number;
  errors: number;
  p99Ms: number;
}

export interface Stability {
  /** The window that is furthest from the objective. Its length is `windowMs`, or else about 5 s. */
  worstWindow: WindowResult;
  /** Whether latency and errors meet the objective at the end of the run. */
  recovered: boolean;
  /** From the last start or end of a fault until they meet it for good, or until the run ends. 0 without faults. */
  recoveryMs: number;
}

/** Each is a field of the objective, or a limit of every design. */
export const violationRules = [
  'p99Ms',
  'errors',
  'queuedMs',
  'windowMs',
  'recoverMs',
  'faultErrors',
  'faultP99Ms',
  'lost',
  'deadLetters',
  'duplicates',
  'staleMs',
  'ownStale',
  'degraded',
  'overload', // more work arrives than the cores or the network can handle
  'backlog', // a queue keeps growing
  'disk',
  'amplification',
  'order', // of a challenge: a write can reach a component too early
  'untested', // of a challenge: a fault hit nothing that had traffic
  'threw',
  'invariant', // of a challenge with handlers
  'not-judged',
] as const;

/** One way in which a run misses the objective. */
export interface ObjectiveViolation {
  rule: (typeof violationRules)[number];
  text: string;
  /** The ID of the invariant, if that is the rule. */
  invariant?: string;
  /** The index of the handlers' story that shows it. */
  story?: number;
  part?: string;
  operation?: string;
  /** The start of the period that is judged, if that is not the whole run. */
  fromMs?: number;
}

/** What a request can spend its time on at a component. */
export type Activity =
  | 'service' // being processed
  | 'core' // waiting for a core
  | 'slot' // waiting for a thread or connection of this component
  | 'pool' // waiting for a connection in this component's pool for one of its calls
  | 'lock' // waiting for a row lock
  | 'network' // transferring the payload
  | 'replication' // waiting for synchronous replicas
  | 'no-response' // waiting for a response that never comes
  | 'backoff' // waiting before a retry or a hedged request to this component
  | 'timer' // waiting for a `setTimeout` of its handlers
  | 'handler' // waiting in one of its handlers, for something that is not known to be a call or a timer
  | 'call' // waiting for a call to this component that was unfinished when the run ended
  | 'coalesced'; // waiting for another request's call to this component

/** Where a group of requests spent their time, along the critical path. Measured on a sample of them. */
export interface TimeBreakdown {
  /** The size of the group, and the mean duration of its requests. */
  requests: number;
  meanMs: number;
  /** The largest first. `ms` is the mean per request, and the shares add up to 1. */
  spans: { part: string; activity: Activity; ms: number; share: number }[];
}

/** One write that went wrong, step by step. A step before the measurement window has the time 0. */
export interface WriteStory {
  problem: 'lost' | 'stale' | 'duplicate';
  operation?: string;
  /** The component at fault. */
  part: string;
  steps: TimelineEntry[];
}

/** The ID of the component at fault, and why. */
export interface Blame {
  part: string;
  how: string;
}

export interface Explanation {
  failed: TimeBreakdown;
  /** Successful requests that took longer than the objective's `p99Ms`. */
  slow: TimeBreakdown;
  /** At most one for each problem that occurred. */
  stories: WriteStory[];
  /** Set if the objective is missed. */
  blame?: Blame;
  /** Set if a lack of capacity is the cause. The blamed component is the first. */
  overloads?: Overload[];
}

/** A summary of durations in ms, accurate to 0.4 % (1.6 % per component). All 0 if there are no samples. */
export interface LatencySummary {
  p50: number;
  p95: number;
  p99: number;
  mean: number;
  max: number;
}

/** A timeline entry. `part` is the ID of the affected component. */
export interface TimelineEntry {
  atMs: number;
  part: string;
  text: string;
  /** Its name in a plot: a fault, which lasts `forMs`, its `detection` or a `failover`. */
  label?: string;
  /** Set if it is the start of a fault, or a failover. */
  event?: ComponentFault['does'] | 'failover';
  forMs?: number;
}
