import { listed } from '../../../src/figures/parts/listed.ts';
import { counted, rounded } from '../../../src/figures/parts/quantity.ts';
import { amplifications, type Moment } from './model.ts';

/** Describes what the B-tree did in the last operation. */
export function treeSays({ turn, tree, did }: Moment): string {
  if (!turn || !did) return 'Nothing has been done yet. One page is in memory.';
  const { read, written, split, found } = did.tree;
  const evicted = written.find((id) => id !== split?.[0] && id !== split?.[1]);
  const fetched = [
    evicted !== undefined && `Page ${evicted} has changed, so it is written to disk to make room.`,
    read !== undefined && `Page ${read} is read.`,
    read === undefined && `Page ${split?.[0] ?? tree.held.id} is already in memory.`,
  ];
  if (turn.does === 'read')
    return told([
      ...fetched,
      found ? `It contains ${turn.key}.` : `It does not contain ${turn.key}, so no page does.`,
    ]);
  // A new highest key moves to the new page alone.
  if (split && tree.held.id === split[1] && tree.held.keys.length === 1)
    return told([
      ...fetched,
      `It is full, and ${turn.key} comes after all other keys, so it begins a new page, ${split[1]}, in memory. Page ${split[0]} is written to disk.`,
    ]);
  const added = split && written.includes(split[1]) ? split[1] : split?.[0];
  return told([
    ...fetched,
    split
      ? `It is full, so half of it moves to a new page, ${split[1]}. Page ${added} is written to disk; the other stays in memory, with ${turn.key}.`
      : `${turn.key} is written into it, in memory.`,
  ]);
}

/** Describes what the LSM tree did in the last operation. */
export function lsmSays({ turn, lsm, did }: Moment): string {
  if (!turn || !did) return 'Nothing has been done yet. The memtable is empty.';
  const { looked, found, flushed, gone, into } = did.lsm;
  if (turn.does === 'read') {
    if (looked.length === 0 && found) return `${turn.key} is in memory, so no file is read.`;
    if (looked.length === 0) return `${turn.key} is not in memory, and there are no files yet.`;
    const places = `${looked.length === 1 ? 'File' : 'Files'} ${listed(looked)} ${looked.length === 1 ? 'is' : 'are'} searched`;
    return found
      ? `${places}${looked.length > 1 ? ', the newest first' : ''}. ${turn.key} is in file ${looked.at(-1)}.`
      : `${places}. There are no others, so ${turn.key} does not exist.`;
  }
  return told([
    `${turn.key} is written to memory, and nothing is read.`,
    flushed && `That makes four rows, so they are sorted and written to disk as file ${flushed.id}.`,
    into &&
      `That is one file too many: ${gone.length} are read and merged into file ${into.id}, with ${into.rows.length} rows.`,
    !flushed && lsm.memtable.length === 3 && 'One more row, and it is full.',
  ]);
}

/** Compares the write and read amplification of the two engines. */
export function sumSays(moment: Moment): string {
  const { writes, reads } = moment.counts;
  const { tree, lsm } = amplifications(moment);
  if (!tree.written || !lsm.written) return 'Neither of them has written anything to disk yet.';
  const so = `After ${counted(writes, 'write')} and ${counted(reads, 'read')},`;
  const wrote = compared(tree.written / lsm.written, 'written', 'as much to disk');
  if (!tree.looked || !lsm.looked) return `${so} the B-tree has ${wrote} as the LSM tree.`;
  const looked = compared(lsm.looked / tree.looked, 'searched', 'as many places');
  return `${so} the B-tree has ${wrote} as the LSM tree, which has ${looked} for its reads.`;
}

function compared(ratio: number, did: string, what: string): string {
  const times = rounded(ratio);
  return times === '1' ? `${did} ${what}` : `${did} ${times === '2' ? 'twice' : `${times} times`} ${what}`;
}

const told = (parts: readonly (string | false | undefined)[]): string => parts.filter(Boolean).join(' ');
