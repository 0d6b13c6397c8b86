/** Rows per page; the same as the size of the memtable. */
export const pageSize = 4;

/** A leaf page: its position on disk, its lower key bound and its sorted keys. */
export interface Page {
  id: number;
  from: number;
  keys: readonly number[];
}

/**
 * The leaf pages on disk, in key order, and the one cached page. Internal pages are assumed to be in memory
 * and cost nothing.
 */
export interface BTree {
  disk: readonly Page[];
  cached: Page;
  /** Whether the cached page has changes that are not on disk. */
  dirty: boolean;
}

/** The disk I/O of one operation, by page ID. */
export interface BTreeIo {
  read?: number;
  written: readonly number[];
  /** The page that was full, and its new sibling. */
  split?: readonly [full: number, added: number];
  /** For a read, whether the key exists. */
  found?: boolean;
}

const firstPage: Page = { id: 1, from: 0, keys: [] };
export const emptyTree: BTree = { disk: [firstPage], cached: firstPage, dirty: false };

/** Looks up a key. Reads at most one page, and writes the evicted page if it is dirty. */
export function readTree(tree: BTree, key: number): { tree: BTree; io: BTreeIo } {
  const fetched = fetchPage(tree, key);
  return { tree: fetched.tree, io: { ...fetched.io, found: fetched.tree.cached.keys.includes(key) } };
}

/**
 * Inserts a key into its cached page. A full page is split, and the half without the key is written
 * immediately.
 */
export function writeTree(tree: BTree, key: number): { tree: BTree; io: BTreeIo } {
  const { tree: ready, io } = fetchPage(tree, key);
  const keys = [...new Set([...ready.cached.keys, key])].sort((a, b) => a - b);
  if (keys.length <= pageSize)
    return { tree: { ...ready, cached: { ...ready.cached, keys }, dirty: true }, io };
  return split(ready, keys, key, io);
}

function fetchPage({ disk, cached, dirty }: BTree, key: number): { tree: BTree; io: BTreeIo } {
  const page = disk.findLast(({ from }) => from <= key) ?? firstPage;
  if (page.id === cached.id) return { tree: { disk, cached, dirty }, io: { written: [] } };
  return {
    tree: { disk: dirty ? writePage(disk, cached) : disk, cached: page, dirty: false },
    io: { read: page.id, written: dirty ? [cached.id] : [] },
  };
}

/**
 * Splits a page in half, except that a new highest key starts its own page. As in PostgreSQL and InnoDB, this
 * keeps pages full under sequential inserts.
 */
function split({ disk, cached }: BTree, keys: readonly number[], key: number, io: BTreeIo) {
  const isLast = cached.id === disk.at(-1)?.id && key === keys.at(-1);
  const middle = isLast ? pageSize : Math.ceil(keys.length / 2);
  const low: Page = { ...cached, keys: keys.slice(0, middle) };
  const added = keys.slice(middle);
  const high: Page = { id: disk.length + 1, from: added[0] ?? 0, keys: added };
  const [kept, done] = added.includes(key) ? [high, low] : [low, high];
  const all = disk.flatMap((page) => (page.id === cached.id ? [page, { ...high, keys: [] }] : [page]));
  return {
    tree: { disk: writePage(all, done), cached: kept, dirty: true },
    io: { ...io, written: [...io.written, done.id], split: [low.id, high.id] as const },
  };
}

const writePage = (disk: readonly Page[], written: Page): Page[] =>
  disk.map((page) => (page.id === written.id ? written : page));
