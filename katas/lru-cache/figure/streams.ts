import { seededRandom } from 'lockstep/figures/parts/random.ts';

/** A sequence of requests: `A` gets A, and `A=` sets it. */
interface Stream {
  id: string;
  title: string;
  keys: readonly string[];
}

const letters = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ';

/**
 * Draws `length` keys from the first `count` letters by Zipf's law: the letter of rank k has weight 1/k, so A is
 * twice as frequent as B and three times as frequent as C.
 */
export function zipfKeys(count: number, length: number, random: () => number): string[] {
  const weights = Array.from({ length: count }, (_, index) => 1 / (index + 1));
  const total = weights.reduce((sum, weight) => sum + weight, 0);
  return Array.from({ length }, () => {
    let rest = random() * total;
    const index = weights.findIndex((weight) => (rest -= weight) < 0);
    return letters.charAt(index === -1 ? count - 1 : index);
  });
}

/** `length` requests that cycle through the first `count` letters. */
export function loopKeys(count: number, length: number): string[] {
  return Array.from({ length }, (_, index) => letters.charAt(index % count));
}

/** Inserts a scan in the middle of `keys`: `count` letters that are each requested only once. */
export function withScan(keys: readonly string[], count: number): string[] {
  const middle = keys.length >> 1;
  return [...keys.slice(0, middle), ...letters.slice(-count), ...keys.slice(middle)];
}

/** Turns every tenth request into a set. */
const withSets = (keys: readonly string[]): string[] =>
  keys.map((key, index) => (index % 10 === 9 ? `${key}=` : key));

const shoppers = zipfKeys(10, 60, seededRandom(9));

/** The selectable streams. The last one starts empty, for the reader's own requests. */
export const streams: readonly Stream[] = [
  { id: 'zipf', title: 'Shoppers: a few keys are popular (Zipf)', keys: shoppers },
  { id: 'sets', title: 'Shoppers; D= sets a new price', keys: withSets(shoppers) },
  {
    id: 'scan',
    title: 'Shoppers, then a crawler reads each page once',
    keys: withScan(zipfKeys(6, 42, seededRandom(3)), 8),
  },
  { id: 'loop', title: 'A loop over six keys', keys: loopKeys(6, 36) },
  { id: 'own', title: 'Your own requests', keys: [] },
];
