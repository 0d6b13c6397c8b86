import { nodesOf, type Fault } from '../../kit/sim/fault.ts';
import type { Band } from '../../kit/sim/timeline.ts';
import type { TraceModel } from './model.ts';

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

/** More lanes would push the rows out of view. Further faults are only shaded; the events name them. */
const maxLanes = 6;
/**
 * The minimum width reserved for a label, in ms, so that the labels of short adjacent bands do not overlap.
 */
const minLabelMs = 120;

const assignLanes = ({ bands, until }: TraceModel['drawn'], scale: number | undefined): PlacedBand[] => {
  const ends: number[] = [];
  return [...bands]
    .sort((a, b) => a.from - b.from)
    .map((band) => {
      const labelMs = scale ? (band.text.length * 6.4) / scale : minLabelMs;
      const labelFrom = scale ? Math.max(0, Math.min(band.from, until - labelMs)) : band.from;
      const free = ends.findIndex((end) => end <= labelFrom);
      const lane = free >= 0 ? free : ends.length;
      if (lane === maxLanes) return { ...band, text: '', lane: maxLanes - 1, labelFrom };
      ends[lane] = Math.max(band.to, labelFrom + labelMs);
      return { ...band, lane, labelFrom };
    });
};

/**
 * `overviewScale` asks for a compact layout whose labels do not overlap at that many px per ms. A growing timeline
 * passes its current `end`, in ms, and keeps the full height of its rows.
 */
export const geometryOf = ({ drawn }: TraceModel, overviewScale?: number, end?: number): Geometry => {
  const row = overviewScale && end === undefined ? 48 : SIZE.row;
  const bands = assignLanes({ ...drawn, until: end ?? drawn.until }, overviewScale);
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
