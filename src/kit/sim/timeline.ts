import { endOf, describeFault, type Fault } from './fault.ts';
import type { PlainData } from './plain.ts';
import type { DropReason, NodeEvent, Trace, TraceEvent } from './trace.ts';

/** An interval in which a node's status and state do not change, in ms of virtual time. */
export interface Span {
  readonly from: number;
  readonly to: number;
  readonly kind: 'up' | 'down' | 'paused';
  /** The node's observed state during the interval. */
  readonly state?: PlainData;
}

/** An event to draw as a mark on a node's row. `place` is its index in `trace.events`. */
export type TimelineMark = NodeEvent & {
  readonly kind: 'crash' | 'restart' | 'timer' | 'write' | 'sync' | 'request' | 'reply' | 'throw';
  readonly place: number;
};

/** A message, drawn from the sender's row to the receiver's. A duplicated message has two arrows. */
export interface Arrow {
  readonly from: string;
  readonly to: string;
  readonly message: PlainData;
  /** The index of the send event in `trace.events`. */
  readonly sending: number;
  /** The index of the deliver or drop event. Absent if the message is still in flight. */
  ending?: number;
  readonly sentAt: number;
  /** When it was delivered or dropped, or the end of the trace if it is still in flight. */
  endsAt: number;
  fate: 'arrived' | 'under way' | DropReason;
}

/** A fault other than a crash or pause, drawn as a band across the figure. */
export interface Band {
  readonly from: number;
  readonly to: number;
  readonly fault: Fault;
  readonly text: string;
}

/** A trace as a space-time diagram, with one row for each node. */
export interface Timeline {
  readonly until: number;
  readonly rows: readonly TimelineRow[];
  readonly arrows: readonly Arrow[];
  readonly bands: readonly Band[];
}

/** One node's row in a timeline. */
export interface TimelineRow {
  readonly node: string;
  readonly spans: readonly Span[];
  readonly marks: readonly TimelineMark[];
}

const markKinds: readonly string[] = [
  'crash',
  'restart',
  'timer',
  'write',
  'sync',
  'request',
  'reply',
  'throw',
] satisfies TimelineMark['kind'][];

const marksOf = (events: readonly TraceEvent[], node: string): TimelineMark[] =>
  events.flatMap((event, place) =>
    event.node === node && markKinds.includes(event.kind) ? [{ ...event, place } as TimelineMark] : [],
  );

/** The status and state after an event, or undefined if the event does not change them. */
const nextSpan = (span: Span, event: NodeEvent): Pick<Span, 'kind' | 'state'> | undefined => {
  const { kind, state } = span;
  if (event.kind === 'crash') return { kind: 'down' };
  if (event.kind === 'start' || event.kind === 'restart') return { kind: 'up' };
  if (event.kind === 'state') return { kind, state: event.state };
  if (event.kind === 'pause' && kind === 'up') return { kind: 'paused', state };
  if (event.kind === 'resume' && kind === 'paused') return { kind: 'up', state };
  return undefined;
};

const spansOf = (events: readonly NodeEvent[], until: number): Span[] => {
  const spans: Span[] = [];
  let open: Span = { from: 0, to: until, kind: 'down' };
  for (const event of events) {
    const changed = nextSpan(open, event);
    if (!changed) continue;
    if (event.at > open.from) spans.push({ ...open, to: event.at });
    open = { from: event.at, to: until, ...changed };
  }
  return [...spans, open];
};

const arrowsOf = ({ schedule, events }: Trace): Arrow[] => {
  const arrows: Arrow[] = [];
  const inFlight = new Map<number, Arrow[]>();
  const launch = (place: number) => {
    const sending = events[place];
    if (sending?.kind !== 'send') return;
    const { at: sentAt, node: from, to, message } = sending;
    const fields = { sending: place, sentAt, endsAt: schedule.until, fate: 'under way' } as const;
    const arrow: Arrow = { from, to, message, ...fields };
    arrows.push(arrow);
    inFlight.set(place, [...(inFlight.get(place) ?? []), arrow]);
  };
  events.forEach((event, place) => {
    if (event.kind === 'send') launch(place);
    if (event.kind === 'duplicate') launch(event.cause);
    if (event.kind !== 'deliver' && event.kind !== 'drop') return;
    const arrow = inFlight.get(event.cause)?.shift();
    const fate = event.kind === 'drop' ? event.reason : 'arrived';
    if (arrow) Object.assign(arrow, { ending: place, endsAt: event.at, fate });
  });
  return arrows;
};

const bandsOf = ({ faults = [], until }: Trace['schedule']): Band[] =>
  faults
    .filter(({ kind, at }) => kind !== 'crash' && kind !== 'pause' && at <= until)
    .map((fault) => ({
      from: fault.at,
      to: Math.min(endOf(fault), until),
      fault,
      text: describeFault(fault),
    }));

/** Converts a trace to the plain data of a space-time diagram. */
export const timeline = (trace: Trace): Timeline => {
  const { nodes, until } = trace.schedule;
  const rows = nodes.map((node) => {
    const own = trace.events.filter((event): event is NodeEvent => event.node === node);
    return { node, spans: spansOf(own, until), marks: marksOf(trace.events, node) };
  });
  return { until, rows, arrows: arrowsOf(trace), bands: bandsOf(trace.schedule) };
};
