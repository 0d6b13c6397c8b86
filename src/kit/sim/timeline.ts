import { endOf, describeFault, type Fault } from './fault.ts';
import type { PlainData } from './plain.ts';
import type { DropReason, NodeEvent, Trace, TraceEvent } from './trace.ts';

/** A stretch of a node's row, in ms of virtual time. */
export interface Span {
  readonly from: number;
  readonly to: number;
  readonly kind: 'up' | 'down' | 'paused';
  /** What could be seen of the node all that time. */
  readonly state?: PlainData;
}

/** What a node did or what came to it, apart from messages: a mark on its row. `place` is where in the trace. */
export type TimelineMark = NodeEvent & {
  readonly kind: 'crash' | 'restart' | 'timer' | 'write' | 'sync' | 'request' | 'reply' | 'throw';
  readonly place: number;
};

/** A message: an arrow from the sender's row to the receiver's. A message that arrives twice is two arrows. */
export interface Arrow {
  readonly from: string;
  readonly to: string;
  readonly message: PlainData;
  /** The place of its sending in the trace. */
  readonly sending: number;
  /** The place of its arrival or loss, unless it was still under way. */
  ending?: number;
  readonly sentAt: number;
  /** When it arrived, or was dropped; the end of the trace if it was still under way. */
  endsAt: number;
  fate: 'arrived' | 'under way' | DropReason;
}

/** A fault that rows do not show: a band across the figure. */
export interface Band {
  readonly from: number;
  readonly to: number;
  readonly fault: Fault;
  readonly text: string;
}

/** A trace as a figure draws it: time goes one way, and each node has a row. */
export interface Timeline {
  readonly until: number;
  readonly rows: readonly TimelineRow[];
  readonly arrows: readonly Arrow[];
  readonly bands: readonly Band[];
}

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

/** What a span turns into when the node does something; undefined if it stays as it is. */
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

/** What a figure needs to draw a trace, as plain data. */
export const timeline = (trace: Trace): Timeline => {
  const { nodes, until } = trace.schedule;
  const rows = nodes.map((node) => {
    const own = trace.events.filter((event): event is NodeEvent => event.node === node);
    return { node, spans: spansOf(own, until), marks: marksOf(trace.events, node) };
  });
  return { until, rows, arrows: arrowsOf(trace), bands: bandsOf(trace.schedule) };
};

export type { TimelineMark as Mark, TimelineRow as Row };
