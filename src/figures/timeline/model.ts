import { happensBefore } from '../../kit/sim/happens-before.ts';
import { formatTrace, formattedEventIndices } from '../../kit/sim/format-trace.ts';
import { timeline, type Arrow, type Timeline } from '../../kit/sim/timeline.ts';
import type { Trace } from '../../kit/sim/trace.ts';

/**
 * A trace with the derived data that figures need. An *index* is a position in `trace.events`. A *step* is a
 * position in `told`, which lists the events that have a line of text.
 */
export interface TraceModel {
  readonly trace: Trace;
  readonly drawn: Timeline;
  /** The time at which each event is drawn, in ms. */
  readonly times: readonly number[];
  /** Maps an event index to the arrow that ends at that event. */
  readonly ending: ReadonlyMap<number, Arrow>;
  /** The event index of each step. `lines` has the text of each step. */
  readonly told: readonly number[];
  readonly lines: readonly string[];
  /** Whether the event at index `a` happens before the one at index `b`, in Lamport's sense. */
  readonly precedes: (a: number, b: number) => boolean;
}

/** Keeps lines readable when a node throws a very long error message. */
const longest = 300;

const clip = (line: string): string => (line.length > longest ? `${line.slice(0, longest)}…` : line);

/** Spreads simultaneous events evenly over their millisecond, in order, so that they do not overlap. */
const spreadOut = (trace: Trace): Trace => {
  const { schedule, events } = trace;
  const told = new Set(formattedEventIndices(trace));
  const counts = new Map<number, number>();
  for (const place of told) {
    const at = events[place]?.at ?? 0;
    counts.set(at, (counts.get(at) ?? 0) + 1);
  }
  let [last, turn] = [-1, -1];
  const spread = events.map((event, place) => {
    if (event.at !== last) [last, turn] = [event.at, -1];
    if (told.has(place)) turn += 1;
    return { ...event, at: event.at + Math.max(0, turn) / (counts.get(event.at) ?? 1) };
  });
  return { schedule: { ...schedule, until: schedule.until + 1 }, events: spread };
};

/** Builds the model of a trace. With `spreadEvents`, simultaneous events are drawn side by side. */
export const modelOf = (trace: Trace, apart = false): TraceModel => {
  let order: TraceModel['precedes'] | undefined;
  const shown = apart ? spreadOut(trace) : trace;
  const drawn = timeline(shown);
  return {
    trace,
    drawn,
    times: shown.events.map(({ at }) => at),
    ending: new Map(
      drawn.arrows.flatMap((arrow) => (arrow.ending === undefined ? [] : [[arrow.ending, arrow]])),
    ),
    told: formattedEventIndices(trace),
    lines: formatTrace(trace).map((line) => clip(line.trim())),
    // Compute the vector clocks lazily, on first use.
    precedes: (a, b) => (order ??= happensBefore(trace))(a, b),
  };
};

/** The last step at or before `time` (ms), or -1 if there is none. */
export const stepAt = ({ trace, told }: TraceModel, time: number): number => {
  let [low, high] = [0, told.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((trace.events[told[middle] ?? 0]?.at ?? 0) <= time) low = middle + 1;
    else high = middle;
  }
  return low - 1;
};

/**
 * The index of a step's last event. Events without a line of text, such as setting a timer, belong to the
 * preceding step.
 */
export const placeAfter = ({ trace, told }: TraceModel, step: number): number =>
  (told[step + 1] ?? trace.events.length) - 1;
