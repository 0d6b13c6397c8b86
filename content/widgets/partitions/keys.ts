import { seededRandom } from '../../../src/figures/parts/random.ts';

export type Keys = 'uniform' | 'time' | 'names' | 'star';

/** The number of stored records, and also the number of new writes. */
export const records = 10_000;
/**
 * Keys range from 0 to this value. `time` keys reach twice as far, because new ones are always the highest.
 */
export const space = 1_000_000;
/** The hot key, and the gap between keys that leaves room for its salted variants. */
export const star = 372_000;
export const room = 100;

/**
 * Approximate US surnames per thousand people, by first letter. Each value is within seven of the
 * rank-weighted figure for the 10,000 most common surnames in the census.
 */
const letters = [
  35, 88, 76, 48, 19, 35, 54, 75, 4, 31, 35, 48, 93, 19, 15, 50, 2, 57, 97, 36, 2, 17, 64, 0.2, 6, 7,
];
const total = letters.reduce((sum, count) => sum + count, 0);

/**
 * The inverse distribution function of surnames: maps a quantile to a position in the alphabet, from 0 to 1.
 */
function nameAt(share: number): number {
  let left = share * total;
  const letter = letters.findIndex((count) => (left -= count) < 0);
  return (letter + 1 + left / (letters[letter] ?? 1)) / letters.length;
}

interface Stream {
  keys: Keys;
  /** Percentage of records that have the hot key. */
  hot: number;
  /** The number of salted keys that the hot key is split into. */
  salt: number;
}

/** Generates the keys of the stored records and of the new writes. */
export function streamOf({ keys, hot, salt }: Stream): { stored: number[]; next: number[] } {
  const random = seededRandom(42);
  const apart = (share: number) => Math.floor((share * space) / room) * room;
  const keyOf = (index: number): number => {
    if (keys === 'time') return (index * space) / records;
    if (keys === 'names') return apart(nameAt(random()));
    if (keys === 'star' && random() * 100 < hot) return star + Math.floor(random() * salt);
    return apart(random());
  };
  const all = Array.from({ length: 2 * records }, (_, index) => keyOf(index));
  return { stored: all.slice(0, records), next: all.slice(records) };
}
