import { seededRandom } from '../../../src/figures/parts/random.ts';
import type { Share } from '../../../src/figures/parts/readouts.tsx';
import { optimalHits } from './optimum.ts';
import { makeFifo, makeRandom, type KeyCache } from './policies.ts';
import { hitRatio, keyOf, recordTrace } from './trace.ts';

/** The hit ratios of other policies on the same requests. Random eviction uses a fixed seed. */
export function comparePolicies(requested: readonly string[], capacity: number): Share[] {
  const hitRatioOf = (makeCache: () => KeyCache) => hitRatio(recordTrace(makeCache, requested).steps);
  const best = requested.length === 0 ? 0 : optimalHits(requested.map(keyOf), capacity) / requested.length;
  return [
    { name: 'FIFO', share: hitRatioOf(() => makeFifo(capacity)) },
    { name: 'random', share: hitRatioOf(() => makeRandom(capacity, seededRandom(1))) },
    { name: 'optimum', share: best },
  ];
}
