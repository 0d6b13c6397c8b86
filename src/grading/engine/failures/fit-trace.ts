import { storedValues } from '../../../kit/sim/stored-values.ts';
import type { Trace, TraceEvent } from '../../../kit/sim/trace.ts';

/** Of these kinds of event, each node's last one in a group determines its status or state. */
const groups: Partial<Record<TraceEvent['kind'], string>> = {
  start: 'running',
  restart: 'running',
  crash: 'running',
  pause: 'paused',
  resume: 'paused',
  state: 'state',
};

/** The replay draws crashes from their events, and other faults from the schedule. */
const maxCrashEvents = 60;

/** The events that set the timers which are still pending after `events`. */
function pendingTimers(events: readonly TraceEvent[], node: string): TraceEvent[] {
  const pending = new Map<string, TraceEvent>();
  for (const event of events) {
    if (event.node !== node) continue;
    if (event.kind === 'set-timer') pending.set(event.name, event);
    else if (event.kind === 'clear-timer' || event.kind === 'timer') pending.delete(event.name);
    else if (event.kind === 'crash') pending.clear();
  }
  return [...pending.values()];
}

/** The events before index `from` that show a crash, explain the nodes' state there, or cause a later event. */
function contextOf({ schedule, events }: Trace, from: number): Set<TraceEvent | undefined> {
  const latest = new Map<string, TraceEvent>();
  for (const event of events.slice(0, from))
    if (event.kind in groups) latest.set(`${groups[event.kind] ?? ''} ${event.node ?? ''}`, event);
  return new Set([
    ...latest.values(),
    ...events.filter(({ kind }) => kind === 'crash' || kind === 'restart').slice(-maxCrashEvents),
    ...schedule.nodes.flatMap((node) => storedValues(events, node, from - 1)),
    ...schedule.nodes.flatMap((node) => pendingTimers(events.slice(0, from), node)),
    ...events.slice(from).flatMap((event) => ('cause' in event ? [events[event.cause]] : [])),
  ]);
}

/** The trace from index `from` on, with the earlier events that it depends on. */
function tailOf(trace: Trace, from: number): Trace {
  const context = contextOf(trace, from);
  const indices = new Map<number, number>();
  const events: TraceEvent[] = [];
  for (const [index, event] of trace.events.entries()) {
    if (index < from && !context.has(event)) continue;
    indices.set(index, events.length);
    if ('cause' in event) events.push({ ...event, cause: indices.get(event.cause) ?? 0 });
    // The writes that an early crash lost are not in the context, so it must not undo any others.
    else events.push(event.kind === 'crash' && index < from ? { ...event, lost: 0 } : event);
  }
  const logs = (trace.logs ?? [])
    .filter(({ after }) => after >= from)
    .map((log) => ({ ...log, after: indices.get(log.after) ?? 0 }));
  const schedule = { ...trace.schedule, requests: [] };
  const culprit = indices.get(trace.culprit ?? -1);
  const handlers = trace.excerpt?.handlers.filter((_, index) => indices.has(index)) ?? [];
  const excerpt = trace.excerpt && { ...trace.excerpt, handlers };
  return { schedule, events, logs, excerpt, completeFrom: trace.events[from]?.at ?? 0, culprit };
}

/**
 * A value as JSON text of at most `limit` characters, or undefined. It gives up early, because a trace repeats a large
 * value in many events, and its whole text could exceed the memory limit.
 */
export function jsonWithin(value: object, limit: number): string | undefined {
  let minLength = 0;
  const text = JSON.stringify(value, (_key, each: unknown) => {
    if (each !== undefined) minLength += typeof each === 'string' ? each.length + 1 : 1;
    return minLength > limit ? null : each;
  });
  return minLength > limit || text.length > limit ? undefined : text;
}

/** Each attempt to shorten a trace assumes that it is at most this many times too long. */
const maxExcess = 10;

/**
 * A trace as JSON text of at most `limit` characters. A longer one loses its beginning, because the failure
 * is at its end. Undefined if the value, which may come from hostile code, cannot be made to fit.
 */
export function fitTrace(trace: unknown, limit: number): string | undefined {
  if (typeof trace !== 'object' || trace === null) return undefined;
  try {
    let text = jsonWithin(trace, maxExcess * limit);
    const { length } = (trace as Trace).events;
    for (let kept = length; text === undefined || text.length > limit;) {
      const excess = text === undefined ? maxExcess : text.length / limit;
      kept = Math.floor((kept * 0.8) / excess);
      if (!(kept > 0)) return undefined;
      text = jsonWithin(tailOf(trace as Trace, length - kept), maxExcess * limit);
    }
    return text;
  } catch {
    return undefined;
  }
}
