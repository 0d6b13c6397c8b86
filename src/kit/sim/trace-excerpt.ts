import { restrictTo } from './fault.ts';
import { handlerRunOf, type Trace, type TraceEvent } from './trace.ts';

function participantsOf(event: TraceEvent): string[] {
  const actor = event.node === undefined ? [] : [event.node];
  return 'to' in event ? [...actor, event.to] : actor;
}

const statusKinds: readonly TraceEvent['kind'][] = ['start', 'restart', 'crash', 'pause', 'resume', 'state'];

/**
 * Reduces a trace to the `chosen` events, both ends of their messages, and the states of the nodes that take part.
 * Throw it as an error's `trace` if a cluster is too large for a readable replay. The replay shows the `caption`,
 * and opens at the last event in `chosen`.
 */
export function traceExcerpt(trace: Trace, chosen: readonly TraceEvent[], caption: string): Trace {
  const originOf = (event: TraceEvent): TraceEvent =>
    'cause' in event ? (trace.events[event.cause] as TraceEvent) : event;
  const origins = new Set(chosen.map(originOf));
  const nodes = [...new Set([...origins].flatMap(participantsOf))];
  const isKept = (event: TraceEvent): boolean => {
    // The replay draws faults from the schedule.
    if ('fault' in event) return false;
    const isStatus = statusKinds.includes(event.kind) && nodes.includes(event.node ?? '');
    return isStatus || origins.has(originOf(event));
  };
  const kept = trace.events.filter(isKept);
  const events = kept.map((event) =>
    'cause' in event ? { ...event, cause: kept.indexOf(originOf(event)) } : event,
  );
  const indices = kept.map((event) => trace.events.indexOf(event));
  const handlers = indices.map((index) => handlerRunOf(trace.events, index) ?? null);
  const logs = trace.logs
    ?.filter(({ node }) => nodes.includes(node))
    .map((log) => ({ ...log, after: indices.findLastIndex((index) => index <= log.after) }));
  const faults = trace.schedule.faults
    ?.flatMap((fault) => restrictTo(fault, nodes))
    .filter((fault) => fault.kind !== 'partition' || fault.side.length < nodes.length);
  const culprit = kept.findIndex((event) => event === chosen.at(-1));
  return {
    schedule: { ...trace.schedule, nodes, faults, requests: [] },
    events,
    ...(logs && { logs }),
    culprit: culprit < 0 ? undefined : culprit,
    excerpt: { caption, handlers },
  };
}
