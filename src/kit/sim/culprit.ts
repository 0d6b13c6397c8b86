import type { Culprit, Operation, Run, StateChange, Violation } from './run.ts';
import type { Trace } from './trace.ts';

/** Kept beside the history, so that a run has the same history with and without a trace. */
export const eventIndexOfChange = new WeakMap<StateChange, number>();

/** Responses have the same order in the trace as their sequence numbers. */
function indexOfResponse({ operations }: Run, { events }: Trace, operation: Operation): number | undefined {
  const { returned } = operation;
  if (returned === undefined) return undefined;
  const earlier = operations.filter((other) => (other.returned ?? Infinity) < returned);
  const replies = events.flatMap(({ kind }, index) => (kind === 'reply' ? [index] : []));
  return replies[earlier.length];
}

function indexOfCulprit(run: Run, trace: Trace, culprit: Culprit): number | undefined {
  if ('called' in culprit) return indexOfResponse(run, trace, culprit);
  if (!('kind' in culprit)) return eventIndexOfChange.get(culprit);
  const index = trace.events.indexOf(culprit);
  return index < 0 ? undefined : index;
}

/** For a check that reports only a time: the last response or state change at that time, or else the last event. */
function indexAtTime({ events }: Trace, time: number): number | undefined {
  const outcome = events.findLastIndex(
    ({ at, kind }) => at === time && ['reply', 'state', 'throw', 'exhausted'].includes(kind),
  );
  const index = outcome < 0 ? events.findLastIndex(({ at }) => at <= time) : outcome;
  return index < 0 ? undefined : index;
}

/** The trace of a traced run, with the index of the event that a check of that run has reported. */
export function traceWithCulprit(run: Run, { at, culprit }: Pick<Violation, 'at' | 'culprit'>): Trace {
  const { trace } = run;
  if (!trace) throw new TypeError('the run has no trace: start it with `{ trace: true }`');
  const reported = culprit && indexOfCulprit(run, trace, culprit);
  return { ...trace, culprit: reported ?? indexAtTime(trace, at) };
}
