import { countCalls, keyCount } from '../../model/traffic.ts';
import type { ComponentOf } from '../../model/components.ts';
import type { Simulation } from '../core/simulation.ts';
import { gamma, sample } from '../random/gamma.ts';
import type { Rng } from '../random/rng.ts';
import type { ComponentState } from '../core/state.ts';
import { guard } from './guard.ts';

const exponential = gamma(1);

/**
 * Fills each cache with a sample of its steady state. A key alternates between absent, until it is read, and
 * present, until it is written or expires. Of the keys that are present, each node keeps the most recently used.
 * This takes one step per key, however long the cache would take to warm up.
 */
export function warmCaches(sim: Simulation, rng: Rng, load: number): void {
  for (const cache of sim.components) {
    const { config } = cache;
    if (config.kind !== 'cache') continue;
    const { idleMs, ageMs } = sampleEntries(sim, cache.id, config, rng, load);
    const room = new Int32Array(config.nodes).fill(config.entries);
    let roomLeft = config.nodes * config.entries;
    const byRecency = sortByRecency(idleMs);
    const nodes = new Int32Array(byRecency.length).fill(-1);
    let seen = 0;
    for (; seen < byRecency.length && roomLeft > 0 && cache.threw === undefined; seen += 1) {
      const node = cache.shardOf(byRecency[seen] as number);
      if (node < 0 || (room[node] as number)-- <= 0) continue;
      nodes[seen] = node;
      roomLeft -= 1;
    }
    guard(cache, () => {
      for (let i = seen - 1; i >= 0; i -= 1)
        insert(sim, cache, nodes[i] as number, byRecency[i] as number, ageMs);
    });
  }
  sim.events.now = 0;
}

function insert(
  { events }: Simulation,
  cache: ComponentState,
  node: number,
  key: number,
  ageMs?: Float32Array,
): void {
  if (node < 0) return;
  events.now = ageMs ? -(ageMs[key] as number) : 0;
  cache.store?.put(node, key);
}

/** By key: the time since its last use, or Infinity if it is absent, and with a TTL the age of its entry. */
function sampleEntries(
  { operations }: Simulation,
  id: string,
  { ttlMs, onWrite }: ComponentOf<'cache'>,
  rng: Rng,
  load: number,
): { idleMs: Float32Array; ageMs: Float32Array | undefined } {
  const keys = keyCount(operations.map(({ traffic }) => traffic));
  // Per ms: the requests that store a key, and those that delete it.
  const stores = new Float32Array(keys);
  const deletes = new Float32Array(keys);
  for (const { traffic, flows, distribution, firstKey } of operations) {
    const perKey = (traffic.perSecond * load) / 1_000 / traffic.keys;
    const deleting =
      perKey * countCalls(flows.get(id), ({ isWrite }) => isWrite && onWrite !== 'write-through');
    const storing = perKey * countCalls(flows.get(id)) - deleting;
    addRates(stores.subarray(firstKey), distribution.weights, storing);
    addRates(deletes.subarray(firstKey), distribution.weights, deleting);
  }
  sampleTimes(stores, deletes, ttlMs ?? Infinity, rng);
  return { idleMs: stores, ageMs: ttlMs === undefined ? undefined : deletes };
}

function addRates(rates: Float32Array, weights: Float32Array, perKey: number): void {
  if (perKey <= 0) return;
  for (let rank = 0; rank < weights.length; rank += 1)
    (rates[rank] as number) += perKey * (weights[rank] as number);
}

/** Replaces each key's rates by its idle time and its age, which saves memory with millions of keys. */
function sampleTimes(stores: Float32Array, deletes: Float32Array, ttlMs: number, rng: Rng): void {
  for (let key = 0; key < stores.length; key += 1) {
    const storeRate = stores[key] as number;
    const deleteRate = deletes[key] as number;
    stores[key] = Infinity;
    if (storeRate <= 0) continue;
    // Its mean time in the cache, relative to its mean time out of it.
    const odds = storeRate * meanLifetime(deleteRate, ttlMs);
    if (odds < Infinity && rng.fraction() * (1 + odds) < 1) continue;
    if (ttlMs === Infinity) {
      stores[key] = sample(exponential, rng.uint32()) / (storeRate + deleteRate);
      continue;
    }
    const age =
      deleteRate > 0 ? (sample(exponential, rng.uint32()) / deleteRate) % ttlMs : rng.fraction() * ttlMs;
    stores[key] = Math.min(age, sample(exponential, rng.uint32()) / storeRate);
    deletes[key] = age;
  }
}

/** (1 − e^(−rate × TTL)) / rate, with a series for the exponential that is good to 1 %. */
function meanLifetime(deleteRate: number, ttlMs: number): number {
  if (ttlMs === Infinity) return 1 / deleteRate;
  const x = deleteRate * ttlMs;
  const series = 1 + (x / 2) * (1 + (x / 3) * (1 + x / 4));
  return (ttlMs * series) / (1 + x * series);
}

/** The keys with a finite time, the smallest first, to within 3 %: a counting sort by a float's leading bits. */
function sortByRecency(idleMs: Float32Array): Int32Array {
  const bits = new Uint32Array(idleMs.buffer);
  const shift = 18;
  const absent = 0x7f800000 >>> shift;
  const starts = new Int32Array(absent + 2);
  for (let key = 0; key < bits.length; key += 1) (starts[((bits[key] as number) >>> shift) + 1] as number)++;
  for (let bucket = 1; bucket <= absent; bucket += 1)
    (starts[bucket] as number) += starts[bucket - 1] as number;
  const sorted = new Int32Array(starts[absent] as number);
  for (let key = 0; key < bits.length; key += 1) {
    const bucket = (bits[key] as number) >>> shift;
    if (bucket < absent) sorted[(starts[bucket] as number)++] = key;
  }
  return sorted;
}
