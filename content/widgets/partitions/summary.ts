import { plural } from 'lockstep/figures/parts/plural.ts';
import { percent, rounded } from 'lockstep/figures/parts/quantity.ts';
import { keyGap, keySpace, hotKey } from './keys.ts';
import { rangeQuerySize, type Partitioning, type State } from './model.ts';

/** A partition's axis label: the first key of its range, or its index for hash partitioning. */
export function partitionLabel(
  index: number,
  { rangeStarts }: Partitioning,
  { keys }: Pick<State, 'keys'>,
): string {
  const key = rangeStarts[index];
  if (key === undefined) return String(index);
  if (keys === 'time') return String(Math.round((key / keySpace) * 100));
  if (keys === 'names') return namePrefix(key / keySpace);
  const part = key % keyGap;
  return key > hotKey && key < hotKey + keyGap ? `#${part}` : String(Math.floor(key / keyGap));
}

/** The name prefix at this position in the alphabet, such as `A` or `Dg`. */
function namePrefix(position: number): string {
  const letter = (at: number) => String.fromCharCode(65 + Math.min(25, at));
  const second = Math.floor((position * 26 * 26 + 1e-6) % 26);
  return `${letter(Math.floor(position * 26 + 1e-6))}${second > 0 ? letter(second).toLowerCase() : ''}`;
}

export const formatPartitions = (count: number): string => plural(count, 'partition');

/** Formats a multiple of the mean, with an extra digit close to 1: `2.4`, `1.04`. */
export const formatFactor = (factor: number): string => rounded(factor, factor > 1 && factor < 1.2 ? 3 : 2);

/** Says where the writes go and how many partitions a range query touches. */
export function summarise(state: State, result: Partitioning): string {
  const { queryFanOut } = result;
  const { n } = state;
  const consequence =
    queryFanOut === n
      ? ', so a query for them must read every partition'
      : queryFanOut > n / 2
        ? ', so a query for them must read nearly every partition'
        : '';
  return `${describeLoad(state, result)} ${rangeQuerySize} adjacent keys are on ${formatPartitions(queryFanOut)}${consequence}.`;
}

function describeLoad(state: State, result: Partitioning): string {
  const busiest = `the busiest partition receives ${formatFactor(result.skew)} times the mean`;
  if (state.keys === 'star') return describeHotKey(state, result, busiest);
  if (state.keys === 'uniform') return `All keys are equally likely: ${busiest}.`;
  if (state.scheme === 'hash') {
    const order = state.keys === 'time' ? 'time order' : 'alphabetical order';
    return `The hash ignores ${order}: ${busiest}.`;
  }
  if (state.keys === 'time') {
    const why = state.scheme === 'split' ? 'However the ranges are split, new' : 'New';
    return `${why} keys are always the highest, so all writes go to the last range. One of ${state.n} nodes handles every write, even though the data is spread evenly.`;
  }
  return state.scheme === 'split'
    ? `Each range is split at its median name: ${busiest}.`
    : `The alphabet is divided into equal ranges, but names are not evenly distributed: ${busiest}, and the least busy ${formatFactor(Math.min(...result.writes) * state.n)} times.`;
}

function describeHotKey({ hot, salt }: State, { hotKeyFanOut }: Partitioning, busiest: string): string {
  const share = percent(hot / 100);
  if (salt === 1)
    return `${share} of the writes are for one key, and no scheme can split a single key: ${busiest}.`;
  return hotKeyFanOut === 1
    ? `The ${salt} salted keys are all in one partition, so salting does not help: ${busiest}.`
    : `The ${salt} salted keys are on ${formatPartitions(hotKeyFanOut)}, and a read must query all of them: ${busiest}.`;
}
