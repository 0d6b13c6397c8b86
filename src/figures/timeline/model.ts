import { happensBefore } from '../../kit/sim/happens-before.ts';
import { formatTrace, formattedEventIndices } from '../../kit/sim/format-trace.ts';
import { timeline, type Arrow, type Timeline } from '../../kit/sim/timeline.ts';
import type { Trace } from '../../kit/sim/trace.ts';

/** A trace with all that is drawn and told of it. */
export interface TraceModel {
  readonly trace: Trace;
  readonly drawn: Timeline;
  /** When each event is drawn, in ms. */
  readonly times: readonly number[];
  /** The arrow that ends with the event at a place. */
  readonly ending: ReadonlyMap<number, Arrow>;
  /** The places of the events that one can stop at, and a line for each. */
  readonly told: readonly number[];
  readonly lines: readonly string[];
  /** Whether the event at one place may have led to the one at another. */
  readonly precedes: (a: number, b: number) => boolean;
}

/** A line is read at a glance, however much a node writes into an error. */
const longest = 300;

const clip = (line: string): string => (line.length > longest ? `${line.slice(0, longest)}…` : line);

/**
 * The same trace with the events of one ms beside each other, in their order, as far as that ms is wide: at one place
 * nobody could tell them apart.
 */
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

/** What a figure draws of a trace; `apart` puts the events of one ms beside each other. */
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
    // Vector clocks are only needed once somebody looks.
    precedes: (a, b) => (order ??= happensBefore(trace))(a, b),
  };
};

/** The step (an index into `told`) of the last event told of up to a time in ms; -1 before the first. */
export const stepAt = ({ trace, told }: TraceModel, time: number): number => {
  let [low, high] = [0, told.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((trace.events[told[middle] ?? 0]?.at ?? 0) <= time) low = middle + 1;
    else high = middle;
  }
  return low - 1;
};

/** The place of the last event of a step: what is not told, such as the setting of timers, belongs to the event before it. */
export const placeAfter = ({ trace, told }: TraceModel, step: number): number =>
  (told[step + 1] ?? trace.events.length) - 1;
