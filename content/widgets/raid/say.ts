import { listed } from '../../../src/figures/parts/listed.ts';
import { percent, rounded } from '../../../src/figures/parts/quantity.ts';
import { blocksIn, diskCount, stripesOf, type Cell, type Level } from './layout.ts';
import { exposed, harm, readingOf, rebuildSeconds, type State } from './model.ts';

/** A cell's label: the block number, or a parity such as `P2`. */
export const nameOf = ({ kind, block }: Cell): string =>
  kind === 'data' ? String(block) : `${kind.toUpperCase()}${block}`;

/** The failed disks that exist at this RAID level. */
export const deadOf = ({ level, dead }: Pick<State, 'level' | 'dead'>): number[] =>
  dead.filter((disk) => disk <= diskCount(level)).toSorted((a, b) => a - b);

/** The number of data blocks displayed. */
export const blockCount = (level: Level): number => stripesOf(level).flatMap(blocksIn).length;

export const hours = (state: State): string => `${rounded(rebuildSeconds(state) / 3600)}\u00a0h`;

const disks = (numbers: readonly number[]): string =>
  `${numbers.length === 1 ? 'disk' : 'disks'} ${listed(numbers)}`;

/** Describes the damage, how the block is read, and the risk during the rebuild. */
export function sentence(state: State): string {
  return [damage(state), reading(state), rebuilding(state)].filter((part) => part !== '').join(' ');
}

function damage(state: State): string {
  const dead = deadOf(state);
  if (dead.length === 0)
    return state.level === '1' ? 'Both disks work.' : `All ${diskCount(state.level)} disks work.`;
  const { rebuilt, lost } = harm(state);
  const are = `With ${disks(dead)} dead`;
  const total = blockCount(state.level);
  if (lost > 0)
    return `${are}, ${lost} of the ${total} blocks shown are lost, and so is every file that has a part in one of them.`;
  return rebuilt > 0
    ? `${are}, nothing is lost: ${rebuilt} of the ${total} blocks shown can be computed from the rest of their rows.`
    : `${are}, nothing is lost: every block still has a copy.`;
}

function reading(state: State): string {
  const { block, homes, sources } = readingOf(state);
  const places = homes.map(({ disk }) => disk);
  if (sources.length === 0) return `Block ${block} was on ${disks(places)}, and cannot be recovered.`;
  if (sources.some((cell) => homes.includes(cell))) {
    const from = `read from disk ${sources[0]?.disk ?? ''}`;
    return places.length === 1
      ? `Block ${block} is ${from}.`
      : `Block ${block} is stored on ${disks(places)}, and is ${from}.`;
  }
  return `Block ${block} was on ${disks(places)} and is computed from ${listed(sources.map(nameOf))}: ${sources.length} reads instead of one.`;
}

function rebuilding(state: State): string {
  const dead = deadOf(state);
  if (dead.length === 0 || harm(state).lost > 0) return '';
  const { tb, chance } = exposed(state);
  const takes = `Filling a new disk takes ${hours(state)}`;
  if (tb === 0) return `${takes}; if something cannot be read meanwhile, the second parity replaces it.`;
  return `${takes}. For that, ${rounded(tb)}\u00a0TB have to be read without an error. With one unreadable bit in 10¹⁵, the chance of losing something is ${percent(Math.round(chance * 100) / 100)}.`;
}
