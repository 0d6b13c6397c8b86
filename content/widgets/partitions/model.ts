import type { StateOf } from 'lockstep/figures/parts/fragment.ts';
import { choiceKnob, evenly, wholeKnob } from 'lockstep/figures/parts/knobs.ts';
import { recordCount, keySpace, hotKey, generateKeys, type KeyDistribution } from './keys.ts';

export const knobs = {
  keys: choiceKnob<KeyDistribution>('time', ['uniform', 'time', 'names', 'star']),
  /** Equal ranges, ranges that split when full, or hash partitioning. */
  scheme: choiceKnob('range', ['range', 'split', 'hash']),
  n: wholeKnob(8, 2, 20),
  /** Percentage of records that have the hot key, and the number of salted keys that it is split into. */
  hot: { ...wholeKnob(20, 1, 90), steps: evenly(5, 60, 5) },
  salt: wholeKnob(1, 1, 20),
};
export type State = StateOf<typeof knobs>;

/** The number of adjacent keys in the range query. */
export const rangeQuerySize = 100;

/** Each partition's share of the stored data and of the new writes, from 0 to 1. */
export interface Partitioning {
  stored: readonly number[];
  writes: readonly number[];
  /** The first key of each range; empty for hash partitioning. */
  rangeStarts: readonly number[];
  /** Writes to the busiest partition, relative to the mean. */
  skew: number;
  /** The number of partitions that the range query touches, and the number that hold the hot key. */
  queryFanOut: number;
  hotKeyFanOut: number;
}

/** Assigns the stored records to partitions, then routes the new writes. */
export function partition(state: State): Partitioning {
  const { stored, incoming } = generateKeys(state);
  const sorted = stored.toSorted((a, b) => a - b);
  const boundaries = rangeBoundaries(state, sorted);
  const { n, salt } = state;
  const partitionOf = (key: number) =>
    state.scheme === 'hash' ? hash(key) % n : rangeIndex(boundaries, key);
  const writes = sharesByPartition(incoming, n, partitionOf);
  const countPartitions = (keys: readonly number[]) => new Set(keys.map(partitionOf)).size;
  const middle = Math.floor(recordCount * 0.613);
  return {
    stored: sharesByPartition(stored, n, partitionOf),
    writes,
    rangeStarts: state.scheme === 'hash' ? [] : [0, ...boundaries],
    skew: Math.max(...writes) * n,
    queryFanOut: countPartitions(sorted.slice(middle, middle + rangeQuerySize)),
    hotKeyFanOut: countPartitions(Array.from({ length: salt }, (_, part) => hotKey + part)),
  };
}

function sharesByPartition(
  keys: readonly number[],
  n: number,
  partitionOf: (key: number) => number,
): number[] {
  const counts = Array.from({ length: n }, () => 0);
  for (const key of keys) counts[partitionOf(key)] = (counts[partitionOf(key)] ?? 0) + 1;
  return counts.map((count) => count / keys.length);
}

/** The index of the range that contains the key. */
const rangeIndex = (boundaries: readonly number[], key: number): number => {
  const above = boundaries.findIndex((boundary) => boundary > key);
  return above < 0 ? boundaries.length : above;
};

const rangeBoundaries = ({ scheme, n }: State, sorted: readonly number[]): number[] =>
  scheme === 'split'
    ? splitBoundaries(sorted, n)
    : Array.from({ length: n - 1 }, (_, index) => ((index + 1) * keySpace) / n);

/**
 * Splits the largest range at its median until there are `n`, as in Bigtable (section 5.1) or HBase, and
 * returns the boundaries. A range with a single key cannot be split.
 */
export function splitBoundaries(sorted: readonly number[], n: number): number[] {
  let ranges: (readonly number[])[] = [sorted];
  while (ranges.length < n) {
    const splittable = ranges.filter((range) => range[0] !== range.at(-1));
    const largest = splittable.reduce((a, b) => (b.length > a.length ? b : a), splittable[0] ?? []);
    if (largest.length === 0) break;
    ranges = ranges.flatMap((range) => (range === largest ? splitRange(range) : [range]));
  }
  return ranges.slice(1).map(([first = 0]) => first);
}

/** Splits a range at its median key, or at the next key if the median is also the first. */
function splitRange(range: readonly number[]): (readonly number[])[] {
  const middle = range[Math.floor(range.length / 2)] ?? 0;
  const key = middle > (range[0] ?? 0) ? middle : range.find((other) => other > middle);
  const at = range.indexOf(key ?? middle);
  return [range.slice(0, at), range.slice(at)];
}

/** The 32-bit finaliser of Austin Appleby's MurmurHash3. Every output bit depends on every input bit. */
export function hash(key: number): number {
  let mixed = Math.imul(key ^ (key >>> 16), 0x85ebca6b);
  mixed = Math.imul(mixed ^ (mixed >>> 13), 0xc2b2ae35);
  return (mixed ^ (mixed >>> 16)) >>> 0;
}
