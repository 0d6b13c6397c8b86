/** Why a request failed, as the part saw it that began the failure. */
export type Cause =
  | 'timeout' // the caller no longer waited
  | 'refused' // slots and queue were full
  | 'limited' // by a rate limiter
  | 'open' // a circuit breaker was open
  | 'down' // no instance was there
  | 'error' // it answered with an error
  | 'own'; // the learner's code threw

/** Requests that failed for one cause at one part; `share` is of all that were sent. */
export interface Failure {
  cause: Cause;
  part: string;
  count: number;
  share: number;
}

/** Milliseconds, over all that were measured: 0 if there were none. Within 0.4 %. */
export interface Times {
  p50: number;
  p95: number;
  p99: number;
  mean: number;
  max: number;
}

/** A part over the measured time. Shares are from 0 to 1; what a kind does not have is left out. */
export interface PartResult {
  /** Calls that arrived, retries included. */
  perSecond: number;
  /** Cores at work, on average over all instances; of clients and parts without cores 0. */
  busy: number;
  /** The same of the busiest instance: much more than `busy` means that a key or a policy loads one of them. */
  busiest: number;
  /** Work that was let in, in times of what the cores can do: above 1 the part falls behind. */
  asked: number;
  /** The same of the instance that got most of it. */
  askedMost: number;
  /** Slots taken, on average. */
  slots: number;
  /** Waiting for a slot or a core: on average, and the most at any time. */
  queue: number;
  longestQueue: number;
  /** Time from arrival to the beginning of the work. */
  waitMs: Times;
  /** From arrival to answer, calls to others included. */
  tookMs: Times;
  /** Calls that it refused or failed itself. */
  failed: number;
  /** Work that was done although nobody waited for it any more, as a share of all its work. */
  wasted: number;
  /** Of object stores, where they cost more: the share of the calls that write. */
  writes?: number;
  /** Of caches and the CDN. */
  hitRatio?: number;
  /** Of services whose clients stay connected: open connections, in times of what it can hold. */
  connections?: number;
  /** Of databases with replicas: from the write to its being readable there. */
  lagMs?: Times;
  /** Of queues: from being accepted to being done. */
  queuedMs?: Times;
  /** What the learner's code threw first, if it did. */
  threw?: string;
  /** Dollars a month at this load. */
  cost: number;
}

/** What a stretch of the run was like, for a curve. Rates are a second. */
export interface Moment {
  /** Its beginning, from that of the measured time. */
  atMs: number;
  /** Requests that clients sent, retries not included, and those among them that were answered in time. */
  sent: number;
  good: number;
  /** Of the requests sent in this stretch. */
  p99Ms: number;
  /** Share of the cores at work, by part. */
  busy: Record<string, number>;
  /** Waiting at its end, by part. */
  queue: Record<string, number>;
  /** Requests at each machine at its end, waiting or not, of the part that `watch` names. */
  present?: number[];
}

/** Something that happened, as a sentence; `part` is the one that it happened to. */
export interface Happening {
  atMs: number;
  part: string;
  text: string;
}

/** What one run measured. Requests count that were sent in the measured time; each is followed to its end. */
export interface Result {
  /** In times of what the design states. */
  load: number;
  /** Length of the measured time. */
  seconds: number;
  /** Requests: `sent` = `good` + all `failures`. */
  sent: number;
  good: number;
  /** Requests sent a second, tries not counted twice. */
  offered: number;
  /** Answers given a second, too late or not: what the system did. */
  throughput: number;
  /** Requests a second that were answered in time: what it was good for. */
  goodput: number;
  /** Share of the requests that failed, and why; the most frequent first. */
  errors: number;
  failures: Failure[];
  /** From the moment a request was due to its answer, over all tries, of those that got one. */
  latencyMs: Times;
  /** Whether the objective holds, and in words what misses it. */
  met: boolean;
  missed: string[];
  parts: Record<string, PartResult>;
  /** Dollars a month for all parts. */
  cost: number;
  /** Some 60 stretches of equal length, in order. */
  moments: Moment[];
  /** What happened, in order. */
  happenings: Happening[];
}

/** How far a design goes. */
export interface Limit {
  /** The highest load at which the objective holds, in times and in requests a second: about, within some 5 %. */
  load: number;
  perSecond: number;
  /** The part that gives way first above it, and in words how; missing if no load up to the highest does. */
  gives?: { part: string; how: string };
  /** The runs on both sides. */
  held: Result;
  broke?: Result;
}
