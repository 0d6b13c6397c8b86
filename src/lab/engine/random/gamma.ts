import { exp, ln } from './portable-math.ts';

/** Table entries per halving of the tail probability, so that the far tail is resolved as finely as the body. */
const perHalving = 64;
const halvings = 32;
const edges = halvings * perHalving;

/**
 * A distribution with mean 1, as a table of upper quantiles. Entry `i` is exceeded with probability q, where q
 * doubles every 64 entries and reaches 1 at the last.
 */
export type QuantileTable = Float64Array;

/** Inverse-transform sampling from 32 random bits. */
export function sample(table: QuantileTable, bits: number): number {
  const q = bits === 0 ? 1 : bits;
  const zeros = Math.clz32(q);
  const mantissa = q << zeros;
  const edge = (31 - zeros) * perHalving + ((mantissa >>> 25) & 63);
  const low = table[edge] as number;
  return low + ((table[edge + 1] as number) - low) * ((mantissa & 0x1ffffff) / 0x2000000);
}

const tables = new Map<number, QuantileTable>();

/** The gamma distribution with mean 1 and standard deviation `spread`: 0 is constant, 1 is exponential. */
export function gamma(spread: number): QuantileTable {
  // Below 2 % the distribution is nearly constant, and the table is too coarse to resolve it.
  const key = spread < 0.02 ? 0 : spread;
  let table = tables.get(key);
  if (!table) {
    table = key === 0 ? new Float64Array(edges + 1).fill(1) : buildGammaTable(1 / (key * key));
    tables.set(key, table);
  }
  return table;
}

const steps = 8192;
/** Values with a relative density below e^-24 cannot be sampled from 32 bits. */
const tailCutoff = 24;

/**
 * Integrates the density of ln x, which is smooth, from the top down, and records where it reaches each tail
 * probability.
 */
function buildGammaTable(shape: number): QuantileTable {
  const log = (y: number): number => shape * y - exp(y);
  const peak = ln(shape);
  const end = (direction: number): number => {
    let y = peak;
    for (let step = direction; Math.abs(step) > 0.001; step /= 2) {
      while (log(y + step) > log(peak) - tailCutoff && Math.abs(y - peak) < 20) y += step;
    }
    return y;
  };
  const bottom = end(-1);
  const top = end(1);
  const width = (top - bottom) / steps;
  const density = Float64Array.from({ length: steps + 1 }, (_, i) => exp(log(top - i * width) - log(peak)));
  const above = new Float64Array(steps + 1);
  for (let i = 1; i <= steps; i += 1) {
    above[i] = at(above, i - 1) + ((at(density, i - 1) + at(density, i)) / 2) * width;
  }
  const total = at(above, steps) + at(density, steps) / shape; // below `bottom` the density decays as e^(shape × y)
  const table = new Float64Array(edges + 1);
  let i = 0;
  for (let edge = 0; edge < edges; edge += 1) {
    const share = tailProbability(edge) * total;
    while (i < steps - 1 && at(above, i + 1) < share) i += 1;
    const fraction = Math.min(1, (share - at(above, i)) / (at(above, i + 1) - at(above, i)));
    table[edge] = exp(top - (i + fraction) * width) / shape;
  }
  table[edges] = lastEdge(table);
  return table;
}

const at = (values: Float64Array, index: number): number => values[index] ?? 0;

function tailProbability(edge: number): number {
  let share = 1 + (edge % perHalving) / perHalving;
  for (let halving = Math.floor(edge / perHalving); halving < halvings; halving += 1) share /= 2;
  return share;
}

/** The smallest value is otherwise unconstrained, so it is chosen to make the mean 1. */
function lastEdge(table: QuantileTable): number {
  let mean = 0;
  for (let edge = 0; edge < edges - 1; edge += 1) {
    mean +=
      ((at(table, edge) + at(table, edge + 1)) / 2) * (tailProbability(edge + 1) - tailProbability(edge));
  }
  const before = at(table, edges - 1);
  const wanted = ((1 - mean) / (1 - tailProbability(edges - 1))) * 2 - before;
  return Math.max(0, Math.min(before, wanted));
}
