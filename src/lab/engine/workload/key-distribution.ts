import type { Rng } from '../random/rng.ts';
import { exp, ln } from '../random/portable-math.ts';

/** How often each key is asked for, ready to be drawn from (Vose’s alias method: one look-up a draw). */
export interface KeyDistribution {
  keys: number;
  /** For each key a limit, up to which a random number means the key itself, and beside it its alias for the others. */
  table: Uint32Array;
}

/** A key, the most popular being 0. */
export function sampleKey({ keys, table }: KeyDistribution, rng: Rng): number {
  const key = Math.floor(rng.fraction() * keys);
  const isAlias = +(rng.uint32() > (table[key * 2] as number)); // no `if`, for the reason given in `agenda.ts`
  return key ^ ((key ^ (table[key * 2 + 1] as number)) & (0 - isAlias));
}

let cached: (KeyDistribution & { skew: number }) | undefined;

/** Zipf’s law: the k-th key is asked for in proportion to 1 / k to the power of `skew`. */
export function zipf(keys: number, skew: number): KeyDistribution {
  if (cached?.keys !== keys || cached.skew !== skew)
    cached = { ...buildAliasTable(weights(keys, skew)), skew };
  return cached;
}

function weights(keys: number, skew: number): Float64Array {
  const values = new Float64Array(keys);
  for (let k = 1; k <= keys; k += 1) values[k - 1] = skew === 1 ? 1 / k : exp(-skew * ln(k));
  const sum = values.reduce((total, weight) => total + weight, 0);
  return values.map((weight) => (weight / sum) * keys);
}

/** Keys that are rarer than the average share their place with one that is more frequent. */
function buildAliasTable(weight: Float64Array): KeyDistribution {
  const keys = weight.length;
  const table = new Uint32Array(keys * 2).fill(0xffffffff);
  const frequent: number[] = [];
  const rare: number[] = [];
  weight.forEach((value, key) => (value < 1 ? rare : frequent).push(key));
  for (let key = rare.pop(); key !== undefined; key = rare.pop()) {
    const other = frequent.at(-1);
    if (other === undefined) break; // rounding left it over: it has its place to itself
    const own = weight[key] ?? 1;
    table[key * 2] = Math.floor(own * 0xffffffff);
    table[key * 2 + 1] = other;
    const rest = (weight[other] ?? 1) - (1 - own);
    weight[other] = rest;
    if (rest < 1) {
      frequent.pop();
      rare.push(other);
    }
  }
  return { keys, table };
}
