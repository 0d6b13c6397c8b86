/**
 * The object graph of a run. A request refers to its component, call and instance, and those hold requests, so
 * these types are declared together. The code that acts on them is in the other files.
 */
import type { Write } from '../data/write.ts';
import type { CallTrace } from '../metrics/trace.ts';
import type { OperationState } from '../workload/operation-state.ts';
import type { Component } from '../../model/components.ts';
import type { AdmissionControl } from '../components/admission-control.ts';
import type { NumberTable } from '../data/versions.ts';
import type { Rng } from '../random/rng.ts';
import type { CacheStore } from '../components/cache-store.ts';
import type { ComponentMetrics } from '../metrics/component-metrics.ts';
import type { QuantileTable } from '../random/gamma.ts';
import type { LocalCache } from '../components/local-cache.ts';

/** A request at one component. Each downstream call creates a child request. */
export interface Request {
  /** Its index in `RequestPool.all`. */
  readonly id: number;
  state: number;
  component: ComponentState;
  /** The instance at which it holds or awaits a slot, or by which it was dropped. */
  instance: Instance | undefined;
  /** The call that created it. Queued messages and clients' root requests have none. */
  call: CallState | undefined;
  /** The pool from which it holds or awaits a connection, if the call has one. */
  pool: ConnectionPool | undefined;
  /** The request that waits for this one. When that gives up, `parent` is cleared and `abandoned` is set. */
  parent: Request | undefined;
  abandoned: boolean;
  /** Its most recent downstream call. */
  child: Request | undefined;
  /** The other request of a hedged call. */
  twin: Request | undefined;
  /** Set if other requests may share its response. */
  shared: SharedCall | undefined;
  operation: OperationState;
  op: number;
  key: number;
  flags: number;
  tenant: number;
  /** The shard that a scatter-gather read asks, or -1 if the key decides. */
  shard: number;
  /** The index of the component's next call, and the remaining repeats of the current one. */
  callIndex: number;
  callsLeft: number;
  pendingCalls: number;
  attempt: number;
  /** A code from `encodeFailure`, or 0. */
  failure: number;
  /** The number of keys that the last call missed in a cache, or -1 if that call failed. */
  cacheMisses: number;
  /** A bit for each of its cache lookups that missed, by the index of the call. */
  missedCalls: number;
  /** The obligations that it and its completed calls have met, as bits. */
  served: number;
  /** Bits that its current calls do not earn, because some of them have failed. */
  withheld: number;
  /** The version that a write stores. For a read, its user's own, or else the latest that was acknowledged when it was sent. */
  version: number;
  /** The version that a read has found, or -1, and where, as `encodeSource` returns it. */
  found: number;
  foundAt: number;
  /** The client's write that it is part of. The next three fields are valid only with one. */
  write: Write | undefined;
  /** The calls that led here, as `extendPath` encodes them. */
  path: number;
  /** The idempotency key that it received, and the one that it created for its own calls. 0 means none. */
  idempotencyKey: number;
  createdKey: number;
  /** The row that a database write locks. */
  row: number;
  /** The number of messages that a message stands for. */
  batched: number;
  /** In a design with handlers: what it asks for, and the answer so far. `handlers/task.ts` has their types. */
  body: object | undefined;
  reply: object | undefined;
  /** Set for the sample of requests whose time is broken down. */
  trace: CallTrace | undefined;
  arrivedAt: number;
  serviceMs: number;
  /** The link in a `Fifo` or in the free list. */
  next: Request | undefined;
  /** The links in `RowLocks`: the next write for the same row, and the ID of the next entry in its bucket. */
  nextForRow: Request | undefined;
  nextInBucket: number;
  /** The links in its `TimeoutList`. */
  previousTimeout: Request | undefined;
  nextTimeout: Request | undefined;
}

/** A state change of a component, recorded for the timeline. */
export interface ComponentLogEntry {
  at: number;
  event: 'opens' | 'closes' | 'promotes' | 'detected' | { scaledTo: number } | { threw: string };
}

/** The real data of a component in a design with handlers, which follows what happens to its instances. */
export interface Contents {
  crashed?(instance: Instance): void;
  /** A replica has applied the writes up to `version`, or else all of them. */
  replicated?(replica: Instance, version?: number): void;
  promoted?(replica: Instance): void;
  /** A queue's waiting message now stands for a further one. */
  merged?(message: Request, other: Request): void;
}

/** The runtime state of a component. */
export interface ComponentState {
  index: number;
  id: string;
  config: Component;
  calls: CallState[];
  instances: Instance[];
  /** The instances that autoscaling has not stopped, and those of them that pass their health check. */
  running: Instance[];
  healthy: Instance[];
  /** Whether it can saturate. Others, such as a balancer or a CDN, have the same latency at any load. */
  hasCores: boolean;
  isClient: boolean;
  isQueue: boolean;
  /** Forwards requests without using a core. */
  isProxy: boolean;
  isPassedThrough: boolean;
  /** May respond without a downstream call: from its `store` or, if it has none, with probability `hitRatio`. */
  isCache: boolean;
  hitRatio: number;
  /** Whether it stores the responses of its own calls, as an in-process cache or a CDN does. */
  cachesResponses: boolean;
  hasLocalCache: boolean;
  writesThrough: boolean;
  /** Whether a write takes effect here: a database, an object store or an external service. */
  isStore: boolean;
  /** By copy of a shard: the version of each key that it holds. */
  versions: NumberTable[];
  /** A cache: for each entry that was already stale when it was filled, 1 + the source of its value. */
  staleFills: NumberTable;
  /** By operation and type of request: the obligations that serving it meets. */
  grants: Int32Array;
  /** By operation: the factor on its service time. */
  work: Float64Array;
  /** Whether `adjustServiceMs` applies. */
  adjustsServiceMs: boolean;
  scatters: boolean;
  primaryReads: boolean;
  stripes: number;
  isSync: boolean;
  /** Whether writes go to replicas, which receive them after `lagMs`. */
  replicated: boolean;
  lagMs: number;
  /** Writes that cannot reach a replica while their primary is unavailable. */
  stalled: Request[];
  /** The writes that each replica has missed while it was away. Kept only if its primary may fail before it catches up. */
  missed: Map<Instance, Write[]> | undefined;
  /** A queue's waiting messages that later writes can merge into. */
  batches: Map<number, Request>;
  /** Mean service time, indexed by type: read, write, replica write, connect. */
  serviceMs: readonly [number, number, number, number];
  /** Undefined if service times are constant. */
  distribution: QuantileTable | undefined;
  /** The share of requests whose mean service time is `rareMs`. */
  rareShare: number;
  rareMs: number;
  /** The share of requests with no service time, such as cached DNS lookups. */
  freeShare: number;
  rng: Rng;
  /** A separate stream for load balancing, so that every policy sees the same requests. */
  routingRng: Rng;
  /** The simulation clock, in ms. */
  now: () => number;
  metrics: ComponentMetrics;
  /** Whether any instance may fail, slow down or lose a response. */
  unreliable: boolean;
  /** The round-robin position. */
  cursor: number;
  /**
   * 0 if any instance can serve any key. Otherwise `shardOf` maps a key to its shard or node, or to -1 on an
   * error.
   */
  shards: number;
  shardOf: (key: number) => number;
  /** The instances of each shard. */
  copies: number;
  /** Per shard: the offset of its primary among its instances, and its round-robin position. */
  primary: Int32Array;
  cursors: Int32Array;
  store: CacheStore | undefined;
  contents: Contents | undefined;
  /** Set for rate limiters and circuit breakers. */
  admission: AdmissionControl | undefined;
  /** The first error that the learner's code threw. */
  threw: string | undefined;
  log: ComponentLogEntry[];
}

/** The runtime state of a call, an edge of the design. */
export interface CallState {
  from: ComponentState;
  to: ComponentState;
  /** Its position among the calls of `from`. */
  index: number;
  /** The attempts that have reached the callee in the measurement window. */
  arrivals: number;
  /** `read`, `write`, `always`, `onMiss` or `onFailure`. Numbers compare faster than strings. */
  when: number;
  /** By operation: 1 if it makes this call. Undefined if all do. */
  routed: Uint8Array | undefined;
  /** The type of request to send, or -1 to inherit the caller's. */
  op: number;
  /** Whether it is a single call with none of the optional settings, which the engine then does not check. */
  isPlain: boolean;
  /** The request flags that it sets. */
  flags: number;
  /** The call is made `times` times, and once more with probability `extraChance`. */
  times: number;
  extraChance: number;
  fansOut: boolean;
  together: boolean;
  /** Whether the next call starts together with this one. */
  joinsNext: boolean;
  size: number;
  optional: boolean;
  idempotent: boolean;
  separate: boolean;
  metadataOnly: boolean;
  timeoutList: TimeoutList;
  tries: number;
  backoffMs: number;
  /** A token bucket for retries. Each first attempt adds `retryBudget` tokens; -1 means unlimited retries. */
  retryTokens: number;
  retryBudget: number;
  /** The delay before a hedged request, or -1 for none, and the token bucket for those. */
  hedgeMs: number;
  hedgeTokens: number;
  hedgeBudget: number;
  coalesces: boolean;
  /** By instance of the caller: the reads in flight that others can join. */
  sharedCalls: (Map<number, SharedCall> | undefined)[];
  /** One pool per instance of the caller, if connections are limited. */
  pools: ConnectionPool[] | undefined;
  /** The index of the caller's load-balancing policy in `balancerPolicies`. */
  policy: number;
  /** Set if the learner's code implements that policy. */
  learnerBalancer: InstancePicker | undefined;
  /** Whether the caller avoids instances that have failed their health check. */
  checksHealth: boolean;
  /** Whether its responses go to clients, other than from a CDN. */
  isEgress: boolean;
  /** Whether it goes to a cache that the caller can do without. */
  isCacheAside: boolean;
  /** Whether this is a cache lookup whose misses the next call fetches and stores. */
  fillsCache: boolean;
  /** By operation: the obligations that a cache hit meets, because a miss would meet them. */
  hitGrants: Int32Array;
}

/** A read in flight, and the identical reads that wait for its response. */
export interface SharedCall {
  index: Map<number, SharedCall>;
  id: number;
  followers: Request[];
}

/**
 * The pending calls that share one timeout duration. They expire in the order of sending, so a linked list needs
 * no heap.
 */
export interface TimeoutList {
  readonly ms: number;
  first: Request | undefined;
  last: Request | undefined;
}

/** The settings that all instances of a component share. */
export interface InstanceCapacity {
  cores: number;
  slots: number;
  maxBacklog: number;
  mbps: number;
  /** The share of requests that fail without any fault. */
  errorRate: number;
}

/** One server of a component. `QueueingInstance` implements it. */
export interface Instance {
  /** Its position in the component's `instances`, its shard, and its position among the copies of that shard. */
  readonly index: number;
  readonly shard: number;
  readonly copy: number;
  /** -1 if it is in none. */
  readonly zone: number;
  readonly spec: InstanceCapacity;
  /** False while autoscaling has it stopped. */
  running: boolean;
  /** The effects of faults. `healthy` is what health checks have found, so it follows the others with a delay. */
  up: boolean;
  cutOff: boolean;
  healthy: boolean;
  slowdown: number;
  errorRate: number;
  lossRate: number;
  /** Requests at this instance, queued or not, and those that the network dropped and whose callers still wait. */
  inFlight: number;
  unanswered: number;
  /** Messages that wait for a delayed retry. They use the queue's capacity. */
  delayed: number;
  /** The calls that were sent to it since the start of the run. */
  received: number;
  /** The total service time of the admitted requests. */
  admittedMs: number;
  /** The total time of its transfers, and the time at which its network link is next idle. */
  transferMs: number;
  linkFreeAt: number;
  /** Open client connections, idle or not. */
  connections: number;
  localCache: LocalCache | undefined;
  readonly available: boolean;
  /** Core time used since the start of the run. */
  readonly busyMs: number;
  /** Returns false if the request is rejected. */
  admit(request: Request): boolean;
  /** Starts serving a request that has a slot or needs none, or queues it for a core. */
  acquireCore(request: Request): void;
  /** Frees the core, and the row lock, of a request that has been served. */
  finishService(request: Request): void;
  releaseSlot(): void;
  /** Takes some of a queue's workers out of service, once they have finished their messages. */
  loseSlots(count: number): void;
  /** Empties the instance after a crash. The caller must fail the requests that were in it. */
  clear(): void;
}

/** One instance's connections to one callee. A call holds a connection until it ends. */
export interface ConnectionPool {
  /** Returns false if the request has to wait for a connection. */
  acquire(request: Request, now: number): boolean;
  /** A waiting request gives up. Its record is released when its turn comes. */
  leave(request: Request, now: number): void;
  /** Returns the waiting request that receives the connection, if any. */
  release(requests: { release(request: Request): void }, now: number): Request | undefined;
}

/** Chooses the instance for each attempt of a call. */
export interface InstancePicker {
  /** Returns undefined if the learner's code throws or names no running instance. */
  pick(request: Request): Instance | undefined;
  /** Ends an attempt, which may have timed out before it was sent. */
  release(request: Request): void;
}
