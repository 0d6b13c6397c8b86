import { attempt } from './caches.ts';
import type { Luck } from './rng.ts';
import type { Place } from './part-state.ts';
import { drawKey } from './popularity.ts';
import type { World } from './world.ts';

const mostDraws = 500_000;

/**
 * Fills caches with what they would hold by now: of an endless stream of requests, the last that differ. `perMs` requests come
 * in a ms, which matters where entries end.
 */
export function warmUp(world: World, luck: Luck, perMs: number): void {
  for (const cache of world.places) {
    if (cache.part.kind !== 'cache') continue;
    const { entries, nodes, ttlMs } = cache.part;
    const lived = ttlMs === undefined ? Infinity : perMs * ttlMs;
    const room = new Int32Array(nodes).fill(entries);
    const nodeOf = new Int32Array(world.popularity.keys).fill(-1); // a learner's ring is asked once for a key
    let roomy = nodes;
    const draws = Math.floor(Math.min(mostDraws, 1_000 + 20 * entries * nodes, lived));
    for (let i = draws; i > 0 && (roomy > 0 || ttlMs !== undefined) && !cache.threw; i -= 1) {
      world.agenda.now = ttlMs === undefined ? 0 : -i / perMs;
      const key = drawKey(world.popularity, luck);
      if (nodeOf[key] === -1) nodeOf[key] = cache.shardOf(key);
      const node = touch(cache, nodeOf[key] as number, key);
      if (node >= 0 && --(room[node] as number) === 0) roomy -= 1;
    }
  }
  world.agenda.now = 0;
}

/** Returns the node that had to take in the key, or -1 if it was there. */
function touch(cache: Place, node: number, key: number): number {
  if (node < 0) return -1;
  const isNew = attempt(cache, () => {
    if (cache.memory?.has(node, key)) return false;
    cache.memory?.put(node, key);
    return true;
  });
  return isNew ? node : -1;
}
