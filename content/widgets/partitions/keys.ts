import { sum } from 'lockstep/figures/parts/sum.ts';
import { seededRandom } from 'lockstep/figures/parts/random.ts';

export type KeyDistribution = 'uniform' | 'time' | 'names' | 'star';

/** The number of stored records, and also the number of new writes. */
export const recordCount = 10_000;
/**
 * Keys range from 0 to this value. `time` keys reach twice as far, because new ones are always the highest.
 */
export const keySpace = 1_000_000;
/** The hot key, and the gap between keys that leaves room for its salted variants. */
export const hotKey = 372_000;
export const keyGap = 100;

/**
 * Approximate US surnames per thousand people, by first letter. Each value is within seven of the
 * rank-weighted figure for the 10,000 most common surnames in the census.
 */
const surnameFrequencies = [
  35, 88, 76, 48, 19, 35, 54, 75, 4, 31, 35, 48, 93, 19, 15, 50, 2, 57, 97, 36, 2, 17, 64, 0.2, 6, 7,
];
const total = sum(surnameFrequencies);

/**
 * The inverse distribution function of surnames: maps a quantile to a position in the alphabet, from 0 to 1.
 */
function surnamePosition(share: number): number {
  let remaining = share * total;
  const letter = surnameFrequencies.findIndex((count) => (remaining -= count) < 0);
  return (letter + 1 + remaining / (surnameFrequencies[letter] ?? 1)) / surnameFrequencies.length;
}

interface WorkloadOptions {
  keys: KeyDistribution;
  /** Percentage of records that have the hot key. */
  hot: number;
  /** The number of salted keys that the hot key is split into. */
  salt: number;
}

/** Generates the keys of the stored records and of the new writes. */
export function generateKeys({ keys, hot, salt }: WorkloadOptions): { stored: number[]; incoming: number[] } {
  const random = seededRandom(42);
  const alignedKey = (share: number) => Math.floor((share * keySpace) / keyGap) * keyGap;
  const keyAt = (index: number): number => {
    if (keys === 'time') return (index * keySpace) / recordCount;
    if (keys === 'names') return alignedKey(surnamePosition(random()));
    if (keys === 'star' && random() * 100 < hot) return hotKey + Math.floor(random() * salt);
    return alignedKey(random());
  };
  const all = Array.from({ length: 2 * recordCount }, (_, index) => keyAt(index));
  return { stored: all.slice(0, recordCount), incoming: all.slice(recordCount) };
}
