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
export interface Tree {
  disk: readonly Page[];
  held: Page;
  /** Whether the cached page has changes that are not on disk. */
  changed: boolean;
}

/** The disk I/O of one operation, by page ID. */
export interface TreeDeed {
  read?: number;
  written: readonly number[];
  /** The page that was full, and its new sibling. */
  split?: readonly [full: number, added: number];
  /** For a read, whether the key exists. */
  found?: boolean;
}

const first: Page = { id: 1, from: 0, keys: [] };
export const emptyTree: Tree = { disk: [first], held: first, changed: false };

/** Looks up a key. Reads at most one page, and writes the evicted page if it is dirty. */
export function readTree(tree: Tree, key: number): { tree: Tree; did: TreeDeed } {
  const fetched = fetchPage(tree, key);
  return { tree: fetched.tree, did: { ...fetched.did, found: fetched.tree.held.keys.includes(key) } };
}

/**
 * Inserts a key into its cached page. A full page is split, and the half without the key is written
 * immediately.
 */
export function writeTree(tree: Tree, key: number): { tree: Tree; did: TreeDeed } {
  const { tree: ready, did } = fetchPage(tree, key);
  const keys = [...new Set([...ready.held.keys, key])].sort((a, b) => a - b);
  if (keys.length <= pageSize)
    return { tree: { ...ready, held: { ...ready.held, keys }, changed: true }, did };
  return split(ready, keys, key, did);
}

function fetchPage({ disk, held, changed }: Tree, key: number): { tree: Tree; did: TreeDeed } {
  const page = disk.findLast(({ from }) => from <= key) ?? first;
  if (page.id === held.id) return { tree: { disk, held, changed }, did: { written: [] } };
  return {
    tree: { disk: changed ? put(disk, held) : disk, held: page, changed: false },
    did: { read: page.id, written: changed ? [held.id] : [] },
  };
}

/**
 * Splits a page in half, except that a new highest key starts its own page. As in PostgreSQL and InnoDB, this
 * keeps pages full under sequential inserts.
 */
function split({ disk, held }: Tree, keys: readonly number[], key: number, did: TreeDeed) {
  const isLast = held.id === disk.at(-1)?.id && key === keys.at(-1);
  const middle = isLast ? pageSize : Math.ceil(keys.length / 2);
  const low: Page = { ...held, keys: keys.slice(0, middle) };
  const added = keys.slice(middle);
  const high: Page = { id: disk.length + 1, from: added[0] ?? 0, keys: added };
  const [kept, done] = added.includes(key) ? [high, low] : [low, high];
  const all = disk.flatMap((page) => (page.id === held.id ? [page, { ...high, keys: [] }] : [page]));
  return {
    tree: { disk: put(all, done), held: kept, changed: true },
    did: { ...did, written: [...did.written, done.id], split: [low.id, high.id] as const },
  };
}

const put = (disk: readonly Page[], written: Page): Page[] =>
  disk.map((page) => (page.id === written.id ? written : page));
