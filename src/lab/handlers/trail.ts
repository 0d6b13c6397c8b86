/** The record of everything that was done for a client's request, or in one run of a scheduled job. */
import type { ComponentState } from '../engine/core/state.ts';

/** A row, a cache entry or an object, as one step saw or changed it. An absent value is undefined. */
export interface Access {
  /** The table, if it is a row. */
  table?: string | undefined;
  key: unknown;
  before: unknown;
  after: unknown;
  /** Of a write: the end of its TTL, and in a transaction the call that made it. */
  expiresAt?: number | undefined;
  statement?: TrailStep | undefined;
  /** Set if the values are only a few members of a sorted set. */
  isSortedSet?: boolean;
  /** Set if a query has returned it, without asking for its key. */
  isQueried?: boolean;
}

/** How likely a step or a request is to explain a failure, from the least to the most. */
export const relevance = { none: 0, failed: 1, repeated: 2, stale: 3, lost: 4, raced: 5 } as const;

/** The note of a call until it returns. */
export const unanswered = 'has not returned yet';

/** What a story needs of one run of a handler. A request has several if it is retried or publishes messages. */
export interface HandlerAttempt {
  /** Its position among all runs of handlers, which is the same when the simulation is repeated. */
  number: number;
  handler: string;
  input: unknown;
  /** Set once it has responded or failed. */
  ending: { at: number; output: unknown } | undefined;
  role: 'service' | 'worker' | 'job';
  /** The same object for all runs that share their variables. */
  process: { readonly name: string; readonly isAlive: boolean };
  startedAt: number;
  /** The last call that this handler had made in this process before. */
  previousCall: TrailStep | undefined;
  calls: TrailStep[];
  hasSucceeded: boolean;
}

/** A `StoryStep` whose values are printed only if it is shown. */
export interface TrailStep {
  at: number;
  /** When a call was made. Its `at` moves on to when it is served. */
  readonly startedAt: number;
  /** Orders the steps that happen at the same time. */
  order: number;
  /** The requests that it was done for. What happens to a component has none. */
  causes: readonly Trail[];
  relevance: number;
  handler?: string;
  line?: number | undefined;
  component?: string;
  /** The kind of that component, in a handler's call. */
  callee?: ComponentState['config']['kind'];
  attempt?: HandlerAttempt;
  call?: string;
  query?: { table: string; filters: readonly { column: string; in?: ReadonlySet<unknown> }[]; limit: number };
  args?: readonly unknown[];
  /** Absent until the call returns. */
  result?: { value: unknown };
  note?: string | undefined;
  /** What the handler printed with `console.log`. */
  log?: string;
  isFault?: boolean;
  isPlainSend?: boolean;
  /** Set on a commit that has failed because another request changed what the transaction had read. */
  hasConflicted?: boolean;
  /** Most steps are never shown, so what they have read and written is listed only on demand. */
  reads?: (() => Access[])[];
  writes?: (() => Access)[];
}

export type StepDetails = Omit<Partial<TrailStep>, 'at' | 'startedAt' | 'order' | 'causes'>;

let lastOrder = 0;

/** Every step has all fields, in one order, because objects of many shapes are slow to create and to read. */
export function createStep(at: number, causes: readonly Trail[], details: StepDetails): TrailStep {
  lastOrder += 1;
  return {
    at,
    startedAt: at,
    order: lastOrder,
    causes,
    relevance: details.relevance ?? relevance.none,
    handler: details.handler,
    line: details.line,
    component: details.component,
    callee: details.callee,
    attempt: details.attempt,
    call: details.call,
    query: details.query,
    args: details.args,
    result: details.result,
    note: details.note,
    log: details.log,
    isFault: details.isFault,
    isPlainSend: details.isPlainSend,
    hasConflicted: details.hasConflicted,
    reads: details.reads,
    writes: details.writes,
  } satisfies Record<keyof TrailStep, unknown>;
}

/** Makes a step the latest one. */
export function moveStep(step: TrailStep, at: number): void {
  lastOrder += 1;
  step.at = at;
  step.order = lastOrder;
}

/** Adds a step to the trails of its causes. */
export function addStep(at: number, causes: readonly Trail[], details: StepDetails): TrailStep {
  const step = createStep(at, causes, details);
  for (const trail of causes) trail.add(step);
  return step;
}

export function raiseRelevance(step: TrailStep, level: number): void {
  step.relevance = Math.max(step.relevance, level);
  for (const trail of step.causes) trail.relevance = Math.max(trail.relevance, level);
}

/** The workload sees it as an `Exchange`. */
export class Trail {
  /** The name of the operation, or of the job's queue. */
  readonly name: string;
  readonly isJob: boolean;
  readonly sentAt: number;
  answeredAt = Infinity;
  ok = false;
  output: unknown;
  readonly steps: TrailStep[] = [];
  readonly attempts: HandlerAttempt[] = [];
  /** What its handlers printed. It is kept apart from the steps, so that printing changes no explanation. */
  readonly logs: TrailStep[] = [];
  relevance: number = relevance.none;
  /** The other request of a lost update. */
  racedWith: Trail | undefined;
  /** Whether its operation is a read. */
  isRead = false;
  /** How often its handler has started. */
  runs = 0;
  /** Set if no further attempt of its client reaches a service. */
  isAbandoned = false;

  constructor(name: string, at: number, isJob = false) {
    this.name = name;
    this.sentAt = at;
    this.isJob = isJob;
  }

  get isStillRunning(): boolean {
    return this.attempts.some(
      ({ role, ending, process }) => role === 'service' && !ending && process.isAlive,
    );
  }

  add(step: TrailStep): void {
    this.steps.push(step);
    this.relevance = Math.max(this.relevance, step.relevance);
  }
}

export const handlersFile = 'handlers.ts';

/** The global function to which the compiled handlers report the line of each call. */
export const lineTag = '__line';

/** The line of the handlers in which an error was created. */
export function lineOf(error: unknown): number | undefined {
  const line =
    error instanceof Error ? /workspace\/handlers\.ts:(\d+)/.exec(String(error.stack))?.[1] : undefined;
  return line === undefined ? undefined : Number(line);
}
