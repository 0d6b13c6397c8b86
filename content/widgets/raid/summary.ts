import { formatList } from 'lockstep/figures/parts/format-list.ts';
import { percent, rounded } from 'lockstep/figures/parts/quantity.ts';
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
    return state.level === '1'
      ? 'Both disks are healthy.'
      : `All ${diskCount(state.level)} disks are healthy.`;
  const { rebuilt, lost } = countDamage(state);
  const opening = `After the failure of ${formatDisks(dead)}`;
  const total = blockCount(state.level);
  if (lost > 0)
    return `${opening}, ${lost} of the ${total} blocks shown are lost, along with every file that uses one of them.`;
  return rebuilt > 0
    ? `${opening}, nothing is lost: ${rebuilt} of the ${total} blocks shown can be reconstructed from the rest of their stripes.`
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
  return `Block ${block} was on ${formatDisks(diskNumbers)} and is reconstructed from ${formatList(sources.map(chunkLabel))}: ${sources.length} reads instead of one.`;
}

function describeRebuild(state: State): string {
  const dead = failedDisks(state);
  if (dead.length === 0 || countDamage(state).lost > 0) return '';
  const { tb, probability } = rebuildRisk(state);
  const takes = `Rebuilding a disk takes ${formatRebuildTime(state)}`;
  if (tb === 0) return `${takes}; the second parity block covers any read error during the rebuild.`;
  return `${takes} and requires reading ${rounded(tb)}\u00a0TB without an error. At one read error per 10¹⁵ bits, the chance of data loss is ${percent(Math.round(probability * 100) / 100)}.`;
}
