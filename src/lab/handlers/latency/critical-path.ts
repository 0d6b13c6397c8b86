/** The critical path of a request: the waits that followed each other, without gaps, from its start to its end. */
import { activities, decodePlace, encodePlace, CallTrace } from '../../engine/metrics/trace.ts';
import type { TraceTotals } from '../../engine/metrics/recorder.ts';
import type { HandlerTiming, RequestTiming, Wait, WaitLog } from './wait-log.ts';

interface Period {
  from: number;
  to: number;
}

export interface Segment extends Period {
  /** An activity at a component, from `encodePlace`. */
  place: number;
  /** The call or timer that it is a part of. */
  wait?: Wait;
  /** Set if that is a call of another request. */
  isShared?: boolean;
}

/** Times that differ by less are equal but for rounding. */
export const toleranceMs = 1e-6;
const maxSample = 300;

export function criticalPath({ sentAt, trace, handlers }: RequestTiming): Segment[] {
  return segmentsOf(trace, sentAt).flatMap((segment) => {
    const isHandler = decodePlace(segment.place).activity === 'handler';
    const handler = handlers.find(({ startedAt }) => Math.abs(startedAt - segment.from) < toleranceMs);
    return isHandler && handler ? pathThrough(handler, segment) : [segment];
  });
}

/** The paths of evenly spaced requests of those that the totals count. */
export function samplePaths({ missed }: WaitLog, totals: TraceTotals): Segment[][] {
  const counted = [...missed.values()].filter((timing) => timing.totals === totals);
  const interval = Math.ceil(counted.length / maxSample);
  return counted.filter((_, index) => index % interval === 0).map(criticalPath);
}

/** Fills in where a group of requests spent their time. The engine cannot see that inside a handler. */
export function fillTotals(log: WaitLog, totals: TraceTotals): void {
  const paths = samplePaths(log, totals);
  totals.traced = paths.length;
  totals.sum = new CallTrace(0);
  for (const { place, from, to } of paths.flat()) totals.sum.add(place, to - from);
}

function segmentsOf({ places, ms }: CallTrace, start: number): Segment[] {
  let to = start;
  return places.map((place, index) => {
    const from = to;
    to += ms[index] ?? 0;
    return { place, from, to };
  });
}

/** Walks back from the end of a handler. `whole` is the time for which the client waited for it. */
function pathThrough(handler: HandlerTiming, whole: Segment): Segment[] {
  const { componentIndex } = decodePlace(whole.place);
  const reversed: Segment[] = [];
  let owner = handler;
  let until = whole.to;
  let next = resumedBy(handler.lastWait, owner);
  while (until > whole.from + toleranceMs) {
    // A chain is broken if the handler never ended, or if the arrival of another request let it continue.
    const wait = next && next.kind !== 'start' ? next : lastCallBefore(handler, until);
    reversed.push({ place: whole.place, from: wait?.to ?? whole.from, to: until });
    if (!wait) break;
    const isShared = wait.kind === 'call' && wait.owner !== handler;
    for (const segment of segmentsOfWait(wait, componentIndex).reverse())
      reversed.push({ ...segment, to: Math.min(segment.to, until), wait, isShared });
    until = Math.min(until, wait.from);
    owner = wait.owner ?? owner;
    next = resumedBy(wait.previous, owner);
  }
  const clipped = reversed.map((segment) => ({ ...segment, from: Math.max(segment.from, whole.from) }));
  return clipped.filter(({ from, to }) => to - from > toleranceMs).reverse();
}

/** Of the calls that ended together: the handler's own, or else one of its instance, with which it can share a promise. */
function resumedBy(latest: Wait | undefined, handler: HandlerTiming): Wait | undefined {
  if (latest?.kind !== 'call') return latest;
  let shared: Wait | undefined;
  for (let wait: Wait | undefined = latest; wait; wait = wait.endedWith) {
    if (wait.owner === handler) return wait;
    if (wait.owner?.instance === handler.instance) shared ??= wait;
  }
  return shared;
}

/** Of the calls that a handler had made by some time, the one that ended last. */
function lastCallBefore({ calls }: HandlerTiming, time: number): Wait | undefined {
  const earlier = calls.filter(({ from }) => from < time);
  const end = earlier.reduce((latest, { to }) => Math.max(latest, to), -Infinity);
  return earlier.findLast(({ to }) => to === end);
}

function segmentsOfWait({ kind, from, to, trace, site }: Wait, service: number): Segment[] {
  if (kind === 'timer') return [{ place: encodePlace(service, activities.timer), from, to }];
  if (trace) return segmentsOf(trace, from);
  return [{ place: encodePlace(site?.to.index ?? service, activities.call), from, to }];
}
