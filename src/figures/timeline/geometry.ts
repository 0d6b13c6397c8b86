import { nodesOf, type Fault } from '../../kit/sim/fault.ts';
import type { Band } from '../../kit/sim/timeline.ts';
import type { TraceModel } from './model.ts';
import type { Scale } from './scale.ts';

/** Dimensions of the timeline, in px. */
export const SIZE = { row: 64, lane: 18, axis: 22, pad: 14, bar: 5 };

/** A band with the lane, above the rows, in which its label does not overlap another. */
export interface PlacedBand extends Band {
  readonly lane: number;
  /** Where the label starts, in ms: before the band, if it would otherwise run off the end. */
  readonly labelFrom: number;
}

/** The vertical layout of a timeline. The horizontal axis is time. */
export interface Geometry {
  readonly bands: readonly PlacedBand[];
  /** The y coordinate of the centre of a node's row. */
  readonly y: (node: string) => number;
  /** The height of a row. */
  readonly row: number;
  readonly top: number;
  readonly bottom: number;
  readonly height: number;
}

/** What each layer of a timeline draws from. */
export interface Drawing {
  model: TraceModel;
  geometry: Geometry;
  scale: Scale;
}

/**
 * More lanes would push the rows out of view. If all are taken, the fault that ends first loses its label, because a
 * failure is at the end of its run. The events still name it.
 */
const maxLanes = 6;
/**
 * The minimum width reserved for a label, in ms, so that the labels of short adjacent bands do not overlap.
 */
const minLabelMs = 120;

/** A band with the time at which it and its label end, in ms. */
type MeasuredBand = { -readonly [Key in keyof PlacedBand]: PlacedBand[Key] } & { end: number };

function assignLanes(
  { bands, until }: TraceModel['drawn'],
  scale: number | undefined,
  viewFrom: number,
): PlacedBand[] {
  const placed: MeasuredBand[] = [];
  const ends: number[] = [];
  for (const band of bands.toSorted((a, b) => a.from - b.from)) {
    const labelMs = scale ? (band.text.length * 6.4) / scale : minLabelMs;
    const visibleFrom = band.to > viewFrom ? Math.max(band.from, viewFrom) : band.from;
    const labelFrom = scale ? Math.max(0, Math.min(visibleFrom, until - labelMs)) : band.from;
    const start = Math.min(band.from, labelFrom);
    const free = ends.findIndex((end) => end <= start);
    const spare = ends.length < maxLanes ? ends.length : ends.indexOf(Math.min(...ends));
    const lane = free >= 0 ? free : spare;
    for (const other of placed) if (other.lane === lane && other.end > start) other.text = '';
    const end = Math.max(band.to, labelFrom + labelMs);
    ends[lane] = end;
    placed.push({ ...band, lane, labelFrom, end });
  }
  return placed;
}

/**
 * `overviewScale` asks for a compact layout whose labels do not overlap at that many px per ms. A growing timeline
 * passes its current `end`, in ms, and keeps the full height of its rows. If the view opens at `viewFrom` ms, a fault
 * that is still active then has its label there.
 */
export const geometryOf = (
  { drawn }: TraceModel,
  overviewScale?: number,
  end?: number,
  viewFrom = 0,
): Geometry => {
  const row = overviewScale && end === undefined ? 48 : SIZE.row;
  const bands = assignLanes({ ...drawn, until: end ?? drawn.until }, overviewScale, viewFrom);
  const lanes = Math.max(0, ...bands.map(({ lane }) => lane + 1));
  const top = lanes * SIZE.lane + 4;
  const rows = new Map(drawn.rows.map(({ node }, i) => [node, top + (i + 0.5) * row]));
  const bottom = top + drawn.rows.length * row;
  return { bands, y: (node) => rows.get(node) ?? top, row, top, bottom, height: bottom + SIZE.axis };
};

/** The nodes whose rows are shaded for a fault. A network-wide fault shades all of them. */
export const shaded = (fault: Fault, nodes: readonly string[]): readonly string[] => {
  const named = fault.kind === 'cut' ? fault.from : nodesOf(fault);
  return named.length > 0 ? named : nodes;
};
