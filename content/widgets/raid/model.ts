import type { StateOf } from 'lockstep/figures/parts/fragment.ts';
import { choiceKnob, numberKnob, wholeKnob, type Knob } from 'lockstep/figures/parts/knobs.ts';
import {
  dataBlocks,
  diskCount,
  stripeCount,
  buildStripes,
  type Chunk,
  type RaidLevel,
  type Stripe,
} from './layout.ts';

const maxDisks = 6;

/** A link encodes the failed disks as `2+5` or `none`. */
const deadKnob: Knob<readonly number[]> = {
  start: [3],
  holds: (value): value is number[] =>
    Array.isArray(value) &&
    new Set(value).size === value.length &&
    value.every((disk) => Number.isInteger(disk) && disk >= 1 && disk <= maxDisks),
  read(text) {
    if (text === 'none') return [];
    return /^\d(\+\d)*$/.test(text) ? [text.split('+').map(Number)].find(deadKnob.holds) : undefined;
  },
  tell: (dead) => (dead.length === 0 ? 'none' : dead.join('+')),
};

export const knobs = {
  level: choiceKnob<RaidLevel>('5', ['0', '1', '10', '5', '6']),
  /** Failed disks, numbered from 1. */
  dead: deadKnob,
  /** The block to read, capped at the last block of the level. */
  read: wholeKnob(9, 1, maxDisks * stripeCount),
  tb: numberKnob(20, [1, 2, 4, 8, 12, 16, 20, 24, 30]),
  /** Sequential write speed of a disk, in MB per second. */
  mbs: numberKnob(200, [50, 100, 150, 200, 250, 300, 500, 1000, 2000]),
};
export type State = StateOf<typeof knobs>;
type ArrayHealth = Pick<State, 'level' | 'dead'>;

/** A cell is on a working disk, can be reconstructed from other disks, or is lost. */
type ChunkStatus = 'there' | 'rebuilt' | 'lost';

/**
 * The cells needed to read a cell: itself, its mirror, or as many others as the stripe has data blocks. Empty
 * if the cell is lost.
 */
function readSources(stripe: Stripe, disk: number, { level, dead }: ArrayHealth): readonly Chunk[] {
  const chunk = stripe.find((other) => other.disk === disk);
  const alive = stripe.filter((other) => !dead.includes(other.disk));
  if (!chunk) return [];
  if (alive.includes(chunk)) return [chunk];
  if (level === '1' || level === '10') return alive.filter(({ block }) => block === chunk.block).slice(0, 1);
  const needed = stripe.filter(({ kind }) => kind === 'data').length;
  const order = { data: 0, p: 1, q: 2 };
  const others = alive.toSorted((a, b) => order[a.kind] - order[b.kind]).slice(0, needed);
  return others.length === needed ? others : [];
}

export function chunkStatus(stripe: Stripe, disk: number, state: ArrayHealth): ChunkStatus {
  if (!state.dead.includes(disk)) return 'there';
  return readSources(stripe, disk, state).length > 0 ? 'rebuilt' : 'lost';
}

/** Where a block is stored, and which cells are read to get it. */
interface ReadPlan {
  block: number;
  locations: readonly Chunk[];
  stripe: Stripe;
  sources: readonly Chunk[];
}

/**
 * Reads from the first working disk that has the block, or else from the rest of its stripe. A block number
 * beyond the end reads the last block.
 */
export function planRead({ read, ...health }: ArrayHealth & Pick<State, 'read'>): ReadPlan {
  const all = buildStripes(health.level).flatMap((stripe) =>
    dataBlocks(stripe).map((locations) => ({ stripe, locations })),
  );
  const { stripe = [], locations = [] } = all[Math.min(read, all.length) - 1] ?? {};
  const location = locations.find(({ disk }) => !health.dead.includes(disk)) ?? locations[0];
  return {
    block: location?.block ?? 0,
    locations,
    stripe,
    sources: readSources(stripe, location?.disk ?? 0, health),
  };
}

/** Counts the displayed blocks that must be reconstructed, and those that are lost. */
export function countDamage(state: ArrayHealth): { rebuilt: number; lost: number } {
  const data = buildStripes(state.level).flatMap((stripe) =>
    dataBlocks(stripe).map((chunks) => chunks.map(({ disk }) => chunkStatus(stripe, disk, state))),
  );
  const lost = data.filter((statuses) => statuses.every((status) => status === 'lost')).length;
  const touched = data.filter((statuses) => statuses.every((status) => status !== 'there')).length;
  return { rebuilt: touched - lost, lost };
}

/** Counts the sets of `count` failed disks, and those that lose no data. */
export function countSurvivable(level: RaidLevel, count: number): { sets: number; survived: number } {
  const sets = subsets(diskCount(level), count);
  return {
    sets: sets.length,
    survived: sets.filter((dead) => countDamage({ level, dead }).lost === 0).length,
  };
}

/** All subsets of the disks 1 to `disks` that have `count` elements. */
function subsets(disks: number, count: number): number[][] {
  if (count === 0) return [[]];
  if (disks < count) return [];
  const withLast = subsets(disks - 1, count - 1).map((set) => [...set, disks]);
  return [...subsets(disks - 1, count), ...withLast];
}

/** Usable and raw capacity, in terabytes. */
export function capacity({ level, tb }: Pick<State, 'level' | 'tb'>): { usable: number; raw: number } {
  const stripes = buildStripes(level);
  const blocks = stripes.flatMap(dataBlocks).length;
  return { usable: (blocks / stripes.length) * tb, raw: diskCount(level) * tb };
}

/**
 * Disk operations per small write: one per mirror, or a read and a write of both the block and its parity
 * (Patterson, Gibson and Katz, section 5).
 */
export function writePenalty(level: RaidLevel): number {
  const [stripe = []] = buildStripes(level);
  const parity = stripe.filter(({ kind }) => kind !== 'data').length;
  return parity > 0 ? 2 * (1 + parity) : (dataBlocks(stripe)[0]?.length ?? 1);
}

/** Seconds to write a replacement disk in full. */
export const rebuildSeconds = ({ tb, mbs }: Pick<State, 'tb' | 'mbs'>): number => (tb * 1e12) / (mbs * 1e6);

/** The specified rate of unrecoverable read errors is one in this many bits. */
const bitsPerError = 1e15;

/**
 * The terabytes that a rebuild must read without any redundancy, and the probability of a read error in them.
 * Both are 0 while another parity or mirror remains.
 */
export function rebuildRisk(state: State): { tb: number; probability: number } {
  const stripes = buildStripes(state.level);
  const critical = stripes.flatMap((stripe) => stripe.filter((chunk) => isCritical(stripe, chunk, state)));
  const tb = (critical.length / stripes.length) * state.tb;
  return { tb, probability: -Math.expm1((-tb * 8e12) / bitsPerError) };
}

/** Whether a read error in this cell would lose a block of a failed disk. */
function isCritical(stripe: Stripe, chunk: Chunk, { level, dead }: ArrayHealth): boolean {
  if (dead.includes(chunk.disk)) return false;
  const worse = { level, dead: [...dead, chunk.disk] };
  return stripe.some(
    ({ disk }) =>
      dead.includes(disk) &&
      chunkStatus(stripe, disk, { level, dead }) === 'rebuilt' &&
      chunkStatus(stripe, disk, worse) === 'lost',
  );
}
