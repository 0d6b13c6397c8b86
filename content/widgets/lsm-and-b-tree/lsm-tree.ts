/** The number of rows at which the memtable is flushed to a file. */
export const memtableSize = 4;

/** One version of a row. A later operation may overwrite the same key. */
export interface Row {
  key: number;
  turn: number;
}

/** An immutable file of rows, sorted by key. */
export interface File {
  id: number;
  rows: readonly Row[];
}

/**
 * A two-level log-structured merge tree (O’Neil et al., 1996): flushed files, and one file that they are
 * merged into.
 */
export interface Lsm {
  memtable: readonly Row[];
  /** Newest first. */
  fresh: readonly File[];
  merged?: File;
  /** The number of files created so far. */
  made: number;
}

/** The disk I/O of one operation. */
export interface LsmDeed {
  /**
   * For a read: the files searched, in order, and whether the key was found in the last one or in the
   * memtable.
   */
  looked: readonly number[];
  found?: boolean;
  /** The file that the memtable was flushed to. */
  flushed?: File;
  /** The input files of a compaction, and its output. */
  gone: readonly File[];
  into?: File;
}

export const emptyLsm: Lsm = { memtable: [], fresh: [], made: 0 };

/** All files, in the order in which a read searches them. */
export const filesOf = ({ fresh, merged }: Lsm): readonly File[] => (merged ? [...fresh, merged] : fresh);

/** Searches the memtable, then the files from newest to oldest, until the key is found. */
export function readLsm(lsm: Lsm, key: number): { lsm: Lsm; did: LsmDeed } {
  const has = (rows: readonly Row[]) => rows.some((row) => row.key === key);
  if (has(lsm.memtable)) return { lsm, did: { looked: [], found: true, gone: [] } };
  const files = filesOf(lsm);
  const place = files.findIndex(({ rows }) => has(rows));
  const looked = files.slice(0, place < 0 ? files.length : place + 1).map(({ id }) => id);
  return { lsm, did: { looked, found: place >= 0, gone: [] } };
}

/**
 * Writes a row to the memtable without reading the disk. A full memtable is flushed, and once there are
 * `together` flushed files, all files are compacted into one.
 */
export function writeLsm(lsm: Lsm, row: Row, together: number): { lsm: Lsm; did: LsmDeed } {
  const memtable = [...lsm.memtable.filter(({ key }) => key !== row.key), row];
  if (memtable.length < memtableSize) return { lsm: { ...lsm, memtable }, did: { looked: [], gone: [] } };
  const flushed: File = { id: lsm.made + 1, rows: inOrder(memtable) };
  const after: Lsm = { ...lsm, memtable: [], fresh: [flushed, ...lsm.fresh], made: flushed.id };
  if (after.fresh.length < together) return { lsm: after, did: { looked: [], flushed, gone: [] } };
  const gone = filesOf(after);
  const into: File = { id: after.made + 1, rows: newest(gone) };
  return {
    lsm: { memtable: [], fresh: [], merged: into, made: into.id },
    did: { looked: [], flushed, gone, into },
  };
}

/** Keeps the newest version of each key. */
function newest(files: readonly File[]): Row[] {
  const rows = inOrder(files.flatMap((file) => file.rows));
  return rows.filter(({ key, turn }) => rows.every((row) => row.key !== key || row.turn <= turn));
}

const inOrder = (rows: readonly Row[]): Row[] => rows.toSorted((a, b) => a.key - b.key);
