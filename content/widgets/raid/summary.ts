import { formatList } from '../../../src/figures/parts/format-list.ts';
import { percent, rounded } from '../../../src/figures/parts/quantity.ts';
import { dataBlocks, diskCount, buildStripes, type Chunk, type RaidLevel } from './layout.ts';
import { rebuildRisk, countDamage, planRead, rebuildSeconds, type State } from './model.ts';

/** A cell's label: the block number, or a parity such as `P2`. */
export const chunkLabel = ({ kind, block }: Chunk): string =>
  kind === 'data' ? String(block) : `${kind.toUpperCase()}${block}`;

/** The failed disks that exist at this RAID level. */
const failedDisks = ({ level, dead }: Pick<State, 'level' | 'dead'>): number[] =>
  dead.filter((disk) => disk <= diskCount(level)).toSorted((a, b) => a - b);

/** The number of data blocks displayed. */
export const blockCount = (level: RaidLevel): number => buildStripes(level).flatMap(dataBlocks).length;

export const formatRebuildTime = (state: State): string => `${rounded(rebuildSeconds(state) / 3600)}\u00a0h`;

const formatDisks = (numbers: readonly number[]): string =>
  `${numbers.length === 1 ? 'disk' : 'disks'} ${formatList(numbers)}`;

/** Describes the damage, how the block is read, and the risk during the rebuild. */
export function summarise(state: State): string {
  return [describeDamage(state), describeRead(state), describeRebuild(state)]
    .filter((part) => part !== '')
    .join(' ');
}

function describeDamage(state: State): string {
  const dead = failedDisks(state);
  if (dead.length === 0)
    return state.level === '1' ? 'Both disks work.' : `All ${diskCount(state.level)} disks work.`;
  const { rebuilt, lost } = countDamage(state);
  const opening = `With ${formatDisks(dead)} dead`;
  const total = blockCount(state.level);
  if (lost > 0)
    return `${opening}, ${lost} of the ${total} blocks shown are lost, and so is every file that has a part in one of them.`;
  return rebuilt > 0
    ? `${opening}, nothing is lost: ${rebuilt} of the ${total} blocks shown can be computed from the rest of their rows.`
    : `${opening}, nothing is lost: every block still has a copy.`;
}

function describeRead(state: State): string {
  const { block, locations, sources } = planRead(state);
  const diskNumbers = locations.map(({ disk }) => disk);
  if (sources.length === 0)
    return `Block ${block} was on ${formatDisks(diskNumbers)}, and cannot be recovered.`;
  if (sources.some((chunk) => locations.includes(chunk))) {
    const from = `read from disk ${sources[0]?.disk ?? ''}`;
    return diskNumbers.length === 1
      ? `Block ${block} is ${from}.`
      : `Block ${block} is stored on ${formatDisks(diskNumbers)}, and is ${from}.`;
  }
  return `Block ${block} was on ${formatDisks(diskNumbers)} and is computed from ${formatList(sources.map(chunkLabel))}: ${sources.length} reads instead of one.`;
}

function describeRebuild(state: State): string {
  const dead = failedDisks(state);
  if (dead.length === 0 || countDamage(state).lost > 0) return '';
  const { tb, probability } = rebuildRisk(state);
  const takes = `Filling a new disk takes ${formatRebuildTime(state)}`;
  if (tb === 0) return `${takes}; if something cannot be read meanwhile, the second parity replaces it.`;
  return `${takes}. For that, ${rounded(tb)}\u00a0TB have to be read without an error. With one unreadable bit in 10¹⁵, the chance of losing something is ${percent(Math.round(probability * 100) / 100)}.`;
}
