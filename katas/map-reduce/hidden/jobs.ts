import type { Job, Pair } from './job';

const sum = (_key: string, values: number[]) => values.reduce((a, b) => a + b);
const words = (line: string) => line.split(' ').filter((word) => word !== '');

export const wordCount: Job<number, number> = {
  map: (line) => words(line).map((word) => [word, 1]),
  reduce: sum,
  combine: sum,
};

/** Lists the values of each key, for lines such as 'a=1 b=2'. It has no combiner. */
export const collect: Job<string, string[]> = {
  map: (line) => words(line).map((word) => word.split('=') as Pair<string>),
  reduce: (_key, values) => values,
};

/** Sorts pairs by key. The values of one key keep their order. */
export const sorted = <V>(pairs: Iterable<Pair<V>>): Pair<V>[] =>
  [...pairs].sort(([a], [b]) => (a < b ? -1 : a > b ? 1 : 0));

/** The starter's hash function, which a learner may have changed there. */
export const partitionOf = (key: string, partitions: number): number =>
  (new TextEncoder().encode(key).reduce((state, byte) => Math.imul(state ^ byte, 0x01000193), 0x811c9dc5) >>>
    0) %
  partitions;

/** Adds up the lengths of equal lines, so an empty line gives the pair ['', 0]. */
export const lineLengths: Job<number, number> = {
  map: (line) => [[line, line.length]],
  reduce: sum,
  combine: sum,
};
