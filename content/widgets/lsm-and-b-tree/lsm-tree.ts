/** The number of rows at which the memtable is flushed to a file. */
export const memtableSize = 4;

/** One version of a row. A later operation may overwrite the same key. */
export interface Entry {
  key: number;
  version: number;
}

/** An immutable file of rows, sorted by key. */
export interface SortedFile {
  id: number;
  rows: readonly Entry[];
}

/**
 * A two-level log-structured merge tree (O’Neil et al., 1996): flushed files, and one file that they are
 * merged into.
 */
export interface LsmTree {
  memtable: readonly Entry[];
  /** Newest first. */
  flushedFiles: readonly SortedFile[];
  merged?: SortedFile;
  /** The number of files created so far. */
  fileCount: number;
}

/** The disk I/O of one operation. */
export interface LsmIo {
  /**
   * For a read: the files searched, in order, and whether the key was found in the last one or in the
   * memtable.
   */
  searched: readonly number[];
  found?: boolean;
  /** The file that the memtable was flushed to. */
  flushed?: SortedFile;
  /** The input files of a compaction, and its output. */
  compacted: readonly SortedFile[];
  compactedInto?: SortedFile;
}

export const emptyLsm: LsmTree = { memtable: [], flushedFiles: [], fileCount: 0 };

/** All files, in the order in which a read searches them. */
export const filesNewestFirst = ({ flushedFiles, merged }: LsmTree): readonly SortedFile[] =>
  merged ? [...flushedFiles, merged] : flushedFiles;

/** Searches the memtable, then the files from newest to oldest, until the key is found. */
export function readLsm(lsm: LsmTree, key: number): { lsm: LsmTree; io: LsmIo } {
  const has = (rows: readonly Entry[]) => rows.some((row) => row.key === key);
  if (has(lsm.memtable)) return { lsm, io: { searched: [], found: true, compacted: [] } };
  const files = filesNewestFirst(lsm);
  const index = files.findIndex(({ rows }) => has(rows));
  const searched = files.slice(0, index < 0 ? files.length : index + 1).map(({ id }) => id);
  return { lsm, io: { searched, found: index >= 0, compacted: [] } };
}

/**
 * Writes a row to the memtable without reading the disk. A full memtable is flushed, and once there are
 * `together` flushed files, all files are compacted into one.
 */
export function writeLsm(lsm: LsmTree, row: Entry, together: number): { lsm: LsmTree; io: LsmIo } {
  const memtable = [...lsm.memtable.filter(({ key }) => key !== row.key), row];
  if (memtable.length < memtableSize)
    return { lsm: { ...lsm, memtable }, io: { searched: [], compacted: [] } };
  const flushed: SortedFile = { id: lsm.fileCount + 1, rows: sortByKey(memtable) };
  const after: LsmTree = {
    ...lsm,
    memtable: [],
    flushedFiles: [flushed, ...lsm.flushedFiles],
    fileCount: flushed.id,
  };
  if (after.flushedFiles.length < together)
    return { lsm: after, io: { searched: [], flushed, compacted: [] } };
  const compacted = filesNewestFirst(after);
  const compactedInto: SortedFile = { id: after.fileCount + 1, rows: newestVersions(compacted) };
  return {
    lsm: { memtable: [], flushedFiles: [], merged: compactedInto, fileCount: compactedInto.id },
    io: { searched: [], flushed, compacted, compactedInto },
  };
}

/** Keeps the newest version of each key. */
function newestVersions(files: readonly SortedFile[]): Entry[] {
  const rows = sortByKey(files.flatMap((file) => file.rows));
  return rows.filter(({ key, version }) => rows.every((row) => row.key !== key || row.version <= version));
}

const sortByKey = (rows: readonly Entry[]): Entry[] => rows.toSorted((a, b) => a.key - b.key);
