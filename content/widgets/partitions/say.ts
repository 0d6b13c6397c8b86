import { percent, rounded } from '../../../src/figures/parts/quantity.ts';
import { room, space, star } from './keys.ts';
import { neighbours, type Partitioned, type State } from './model.ts';

/** A partition's axis label: the first key of its range, or its index for hash partitioning. */
export function nameOf(index: number, { from }: Partitioned, { keys }: Pick<State, 'keys'>): string {
  const key = from[index];
  if (key === undefined) return String(index);
  if (keys === 'time') return String(Math.round((key / space) * 100));
  if (keys === 'names') return lettersOf(key / space);
  const part = key % room;
  return key > star && key < star + room ? `#${part}` : String(Math.floor(key / room));
}

/** The name prefix at this position in the alphabet, such as `A` or `Dg`. */
function lettersOf(place: number): string {
  const letter = (at: number) => String.fromCharCode(65 + Math.min(25, at));
  const second = Math.floor((place * 26 * 26 + 1e-6) % 26);
  return `${letter(Math.floor(place * 26 + 1e-6))}${second > 0 ? letter(second).toLowerCase() : ''}`;
}

export const partitions = (count: number): string => `${count} ${count === 1 ? 'partition' : 'partitions'}`;

/** Formats a multiple of the mean, with an extra digit close to 1: `2.4`, `1.04`. */
export const times = (factor: number): string => rounded(factor, factor > 1 && factor < 1.2 ? 3 : 2);

/** Says where the writes go and how many partitions a range query touches. */
export function sentence(state: State, outcome: Partitioned): string {
  const { range } = outcome;
  const { n } = state;
  const who =
    range === n
      ? ', so a query for them has to ask every partition'
      : range > n / 2
        ? ', so a query for them has to ask nearly every partition'
        : '';
  return `${load(state, outcome)} ${neighbours} neighbouring keys are on ${partitions(range)}${who}.`;
}

function load(state: State, outcome: Partitioned): string {
  const busiest = `the busiest partition gets ${times(outcome.skew)} times the average`;
  if (state.keys === 'star') return starLoad(state, outcome, busiest);
  if (state.keys === 'uniform') return `Every key is as likely as any other: ${busiest}.`;
  if (state.scheme === 'hash') {
    const order = state.keys === 'time' ? 'the time' : 'the alphabet';
    return `The hash ignores ${order}: ${busiest}.`;
  }
  if (state.keys === 'time') {
    const why = state.scheme === 'split' ? 'However the ranges are split, new' : 'New';
    return `${why} keys are always the highest, so all writes go to the last range. One of ${state.n} machines does all the writing, although the data is spread evenly.`;
  }
  return state.scheme === 'split'
    ? `Each range is split in the middle of its names, not of its letters: ${busiest}.`
    : `The alphabet is cut into equal parts, but names are not spread equally over it: ${busiest}, and the idlest ${times(Math.min(...outcome.writes) * state.n)} times.`;
}

function starLoad({ hot, salt }: State, { starOn }: Partitioned, busiest: string): string {
  const share = percent(hot / 100);
  if (salt === 1)
    return `${share} of the writes are for one key, and no scheme can divide a single key: ${busiest}.`;
  return starOn === 1
    ? `The star’s ${salt} keys are side by side in one partition, so nothing is gained: ${busiest}.`
    : `The star’s ${salt} keys are on ${partitions(starOn)}, all of which have to be asked to read its data: ${busiest}.`;
}
