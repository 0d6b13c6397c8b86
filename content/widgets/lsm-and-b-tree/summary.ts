import { formatList } from 'lockstep/figures/parts/format-list.ts';
import { counted, rounded } from 'lockstep/figures/parts/quantity.ts';
import { amplifications, type Snapshot } from './model.ts';

/** Describes what the B-tree did in the last operation. */
export function describeTree({ operation, tree, io }: Snapshot): string {
  if (!operation || !io) return 'No operations yet. One page is in memory.';
  const { read, written, split, found } = io.tree;
  const evicted = written.find((id) => id !== split?.[0] && id !== split?.[1]);
  const fetched = [
    evicted !== undefined &&
      `Page ${evicted} is dirty (modified), so it is written to disk before it is evicted.`,
    read !== undefined && `Page ${read} is read.`,
    read === undefined && `Page ${split?.[0] ?? tree.cached.id} is already in memory.`,
  ];
  if (operation.kind === 'read')
    return joinSentences([
      ...fetched,
      found ? `It contains ${operation.key}.` : `It does not contain ${operation.key}, so no page does.`,
    ]);
  // A new highest key moves to the new page alone.
  if (split && tree.cached.id === split[1] && tree.cached.keys.length === 1)
    return joinSentences([
      ...fetched,
      `It is full, and ${operation.key} comes after all other keys, so it starts a new page, ${split[1]}, in memory. Page ${split[0]} is written to disk.`,
    ]);
  const added = split && written.includes(split[1]) ? split[1] : split?.[0];
  return joinSentences([
    ...fetched,
    split
      ? `It is full, so it splits, and half of it moves to a new page, ${split[1]}. Page ${added} is written to disk; the other stays in memory, with ${operation.key}.`
      : `${operation.key} is written to that page in memory.`,
  ]);
}

/** Describes what the LSM tree did in the last operation. */
export function describeLsm({ operation, lsm, io }: Snapshot): string {
  if (!operation || !io) return 'No operations yet. The memtable is empty.';
  const { searched, found, flushed, compacted, compactedInto } = io.lsm;
  if (operation.kind === 'read') {
    if (searched.length === 0 && found) return `${operation.key} is in the memtable, so no file is read.`;
    if (searched.length === 0) return `${operation.key} is not in the memtable, and there are no files yet.`;
    const places = `${searched.length === 1 ? 'File' : 'Files'} ${formatList(searched)} ${searched.length === 1 ? 'is' : 'are'} searched`;
    return found
      ? `${places}${searched.length > 1 ? ', newest first' : ''}. ${operation.key} is in file ${searched.at(-1)}.`
      : `${places}. There are no others, so ${operation.key} does not exist.`;
  }
  return joinSentences([
    `${operation.key} is written to the memtable, with no disk read.`,
    flushed && `The memtable now has four rows, so it is flushed to disk as sorted file ${flushed.id}.`,
    compactedInto &&
      `This triggers compaction: ${compacted.length} files are merged into file ${compactedInto.id}, with ${compactedInto.rows.length} rows.`,
    !flushed && lsm.memtable.length === 3 && 'One more row will fill it.',
  ]);
}

/** Compares the write and read amplification of the two engines. */
export function summarise(snapshot: Snapshot): string {
  const { writes, reads } = snapshot.counts;
  const { tree, lsm } = amplifications(snapshot);
  if (!tree.written || !lsm.written) return 'Neither engine has written anything to disk yet.';
  const opening = `After ${counted(writes, 'write')} and ${counted(reads, 'read')},`;
  const wrote = describeRatio(tree.written / lsm.written, 'written', 'as much to disk');
  if (!tree.searched || !lsm.searched) return `${opening} the B-tree has ${wrote} as the LSM tree.`;
  const searched = describeRatio(lsm.searched / tree.searched, 'searched', 'as many places');
  return `${opening} the B-tree has ${wrote} as the LSM tree, which has ${searched} for its reads.`;
}

function describeRatio(ratio: number, verb: string, what: string): string {
  const times = rounded(ratio);
  return times === '1' ? `${verb} ${what}` : `${verb} ${times === '2' ? 'twice' : `${times} times`} ${what}`;
}

const joinSentences = (parts: readonly (string | false | undefined)[]): string =>
  parts.filter(Boolean).join(' ');
