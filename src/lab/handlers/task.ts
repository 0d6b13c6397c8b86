/** What requests carry in a design with handlers. */
import type { ComponentState, Instance } from '../engine/core/state.ts';
import type { Partition, WorkLabel } from '../engine/demand/work-log.ts';
import type { CallSite } from './call-sites.ts';
import type { HandlerTiming } from './latency/wait-log.ts';
import type { Trail } from './trail.ts';

/** The answer to a task. Nothing changes its value, so it is copied only for a handler. */
export interface Reply {
  value?: unknown;
  kb?: number;
  /** Of a task without a `size`: the factor on the callee's service time. */
  size?: number;
  /** Of a write to a database: the length of the shard's log, which its replicas now have to reach. */
  position?: number;
  /** For a story. */
  note?: string | undefined;
  /** How long a CDN may keep it. */
  maxAgeMs?: number;
}

interface Addressed {
  /** The component that answers. Proxies and CDNs on the way pass the task on. */
  to: ComponentState;
  kb: number;
  isWrite: boolean;
  /** Set if a CDN may answer. */
  cacheKey?: string | undefined;
  site?: CallSite | undefined;
}

/** A call to a store or a third party. Each attempt that reaches it runs again. */
export interface StoreTask extends Addressed {
  kind: 'store';
  /** Absent if the callee has no shards. */
  shard?: number;
  /** The factor on the service time. Without one, the task runs when it arrives, and its reply has the size. */
  size: number | undefined;
  isStrong?: boolean;
  /** The row that a write locks. */
  row?: WorkLabel['row'];
  /** The partitions of the whole call, unless it goes to every shard. */
  partitions?: (() => Partition[]) | undefined;
  /** `instance` is undefined if the callee has no machines, or if the task takes no time. */
  run(instance: Instance | undefined): Reply;
  /** Called when a write arrives. Returns a reply if the write cannot succeed. */
  refuse?: (() => Reply | undefined) | undefined;
  /** Is told if `run` throws, which a handler's mistake can make it do. */
  onError?: (error: unknown) => void;
}

/** A client's request to a service, or messages for a queue. Either runs a handler. */
export interface HandlerTask extends Addressed {
  kind: 'handler';
  handler: string;
  input: unknown;
  /** The requests or jobs that led to it. A tick of a schedule has none. */
  causes: readonly Trail[];
  /** Messages of one group can be delivered together. */
  group?: string;
  /** Set if a queue has delivered it before. */
  isRepeated?: boolean;
  /** Set if a queue will not deliver it again after a failure. */
  isLastAttempt?: boolean;
}

export type Task = StoreTask | HandlerTask;

/** A reply, or a code from `encodeFailure`. */
export type Done = (outcome: Reply | number) => void;

/** Where a task comes from. A client's names its operation, and a handler's the request that it serves. */
export interface Origin {
  component: ComponentState;
  operation: number;
  instance?: Instance | undefined;
  /** The ID of a request record. */
  request?: number | undefined;
  /** The time from a handler's start until a client or a proxy stops waiting for it. */
  timeLeftMs?: number;
  /** The client's request, or the run of a handler, that waits for the task. */
  trail?: Trail;
  timing?: HandlerTiming;
}

/** Carries tasks: through the engine during the run, and in no time before and after it. */
export interface Network {
  send(origin: Origin, task: Task, done: Done): void;
  /** Puts a message into its queue, on behalf of that queue. */
  deliver(task: HandlerTask): void;
  /** With `call`, the time counts as that of a call which never reaches the engine. */
  setTimer(ms: number, run: () => void, call?: { origin: Origin; task: Task }): void;
}
