import type { PlainData } from './plain.ts';
import type { Schedule } from './schedule.ts';
import type { Trace, TraceEvent } from './trace.ts';

/** A change in a node's observed state. `state` is absent if the node has crashed. */
export interface StateChange {
  readonly at: number;
  readonly node: string;
  readonly state?: PlainData;
}

/**
 * A client's request and its response. `calledAt` and `returnedAt` are in ms; `called` and `returned` are
 * unique sequence numbers that order all calls and returns. Without `returned` there was no response, and the
 * operation may or may not have taken effect.
 */
export interface Operation {
  readonly node: string;
  readonly request: PlainData;
  readonly calledAt: number;
  readonly called: number;
  result?: PlainData;
  returnedAt?: number;
  returned?: number;
}

/** What broke a rule: an entry of a run's `history`, of its `operations` or of its trace's `events`. */
export type Culprit = StateChange | Operation | TraceEvent;

/** Which rule was violated, when (in ms of virtual time) and how. `error` is set if a node threw. */
export interface Violation {
  readonly rule: string;
  readonly at: number;
  /** The replay opens here. Omit it if the violation is that something did not happen in time. */
  readonly culprit?: Culprit;
  readonly message: string;
  readonly expected?: string;
  readonly received?: string;
  readonly error?: unknown;
}

/** The result of simulating a schedule. */
export interface Run {
  readonly schedule: Schedule;
  /** Every change in a node's observed state, in order. */
  readonly history: readonly StateChange[];
  readonly operations: readonly Operation[];
  /** The number of events, sends, writes and timers. */
  readonly steps: number;
  /** Set if the run ended early, because a node threw or the step budget ran out. */
  readonly failure?: Violation;
  /** Present only if the run was started with `trace: true`. */
  readonly trace?: Trace;
}

/** Checks a rule over a whole run. Returns the violation, or undefined if the rule holds. */
export type RunCheck = (run: Run) => Violation | undefined;

/** Combines checks into one, which reports the earliest violation. */
export const allOf =
  (...checks: readonly RunCheck[]): RunCheck =>
  (run) => {
    let first: Violation | undefined;
    for (const check of checks) {
      const found = check(run);
      if (found && (!first || found.at < first.at)) first = found;
    }
    return first;
  };

/** Throws if no state was observed, so that a check cannot pass just because `observe` is missing. */
export const requireHistory = ({ history, steps, failure }: Run, rule: string): void => {
  if (steps === 0 || history.length > 0 || failure) return;
  throw new TypeError(`the check for ${rule} needs node states: give the cluster an \`observe\` function`);
};

/** Each running node's observed state after all events up to and including `time`. */
export const statesAt = ({ history }: Run, time: number): ReadonlyMap<string, PlainData> => {
  const states = new Map<string, PlainData>();
  for (const { at, node, state } of history) {
    if (at > time) break;
    if (state === undefined) states.delete(node);
    else states.set(node, state);
  }
  return states;
};
