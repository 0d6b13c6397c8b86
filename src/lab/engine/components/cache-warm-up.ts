import { guard } from './guard.ts';
import type { Rng } from '../random/rng.ts';
import type { ComponentState } from './component-state.ts';
import { sampleKey } from '../workload/key-distribution.ts';
import type { Simulation } from '../core/simulation.ts';

const maxSamples = 500_000;

/**
 * Brings caches to their steady state by replaying sampled keys. `perMs` is the arrival rate, which dates the
 * entries of a cache with a TTL.
 */
export function warmCaches(sim: Simulation, rng: Rng, perMs: number): void {
  for (const cache of sim.components) {
    if (cache.config.kind !== 'cache') continue;
    const { entries, nodes, ttlMs } = cache.config;
    const requestsPerTtl = ttlMs === undefined ? Infinity : perMs * ttlMs;
    const freeEntries = new Int32Array(nodes).fill(entries);
    const nodeOf = new Int32Array(sim.keyDistribution.keys).fill(-1); // memoises the learner's ring, which may be slow
    let nodesNotFull = nodes;
    const samples = Math.floor(Math.min(maxSamples, 1_000 + 20 * entries * nodes, requestsPerTtl));
    for (let i = samples; i > 0 && (nodesNotFull > 0 || ttlMs !== undefined) && !cache.threw; i -= 1) {
      sim.events.now = ttlMs === undefined ? 0 : -i / perMs;
      const key = sampleKey(sim.keyDistribution, rng);
      if (nodeOf[key] === -1) nodeOf[key] = cache.shardOf(key);
      const node = touch(cache, nodeOf[key] as number, key);
      if (node >= 0 && --(freeEntries[node] as number) === 0) nodesNotFull -= 1;
    }
  }
  sim.events.now = 0;
}

/** Returns the node that stored the key, or -1 if the key was already cached. */
function touch(cache: ComponentState, node: number, key: number): number {
  if (node < 0) return -1;
  const isNew = guard(cache, () => {
    if (cache.store?.has(node, key)) return false;
    cache.store?.put(node, key);
    return true;
  });
  return isNew ? node : -1;
}
