import type { StateOf } from 'lockstep/figures/parts/fragment.ts';
import { choiceKnob, wholeKnob, type Knob } from 'lockstep/figures/parts/knobs.ts';
import { seededRandom } from 'lockstep/figures/parts/random.ts';
import { emptyTree, pageSize, readTree, writeTree, type BTree, type BTreeIo } from './b-tree.ts';
import { emptyLsm, filesNewestFirst, readLsm, writeLsm, type LsmTree, type LsmIo } from './lsm-tree.ts';

/** The maximum length of a custom workload. */
export const maxOperations = 60;

/** Operations as text: `w42+r17` writes 42, then reads 17. Keys range from 0 to 99. */
const operationsKnob: Knob<string> = {
  start: '',
  holds: (value): value is string =>
    typeof value === 'string' &&
    /^([wr]\d\d?(\+[wr]\d\d?)*)?$/.test(value) &&
    parseOperations(value).length <= maxOperations,
  read: (text) => [text].find(operationsKnob.holds),
  tell: (value) => value,
};

export const knobs = {
  keys: choiceKnob('scattered', ['scattered', 'rising', 'few', 'own']),
  /** The number of flushed files that triggers a compaction. */
  together: wholeKnob(4, 2, 6),
  /** The number of operations done. */
  at: wholeKnob(16, 0, maxOperations),
  own: operationsKnob,
};
export type State = StateOf<typeof knobs>;

/** A read or write of one key. */
export interface Operation {
  kind: 'write' | 'read';
  key: number;
}

export const parseOperations = (text: string): Operation[] =>
  text === ''
    ? []
    : text.split('+').map((operation) => ({
        kind: operation[0] === 'r' ? 'read' : 'write',
        key: Number(operation.slice(1)),
      }));

export const formatOperations = (operations: readonly Operation[]): string =>
  operations.map(({ kind, key }) => `${kind === 'read' ? 'r' : 'w'}${key}`).join('+');

const workloadLength = 40;

/**
 * Generates a workload in which every fourth operation reads an existing key. `next` picks the keys to write.
 */
function generateWorkload(
  seed: number,
  next: (random: () => number, written: readonly number[]) => number,
): Operation[] {
  const random = seededRandom(seed);
  const written: number[] = [];
  return Array.from({ length: workloadLength }, (_, index): Operation => {
    if (index % 4 === 3) return { kind: 'read', key: written[Math.floor(random() * written.length)] ?? 0 };
    const key = next(random, written);
    written.push(key);
    return { kind: 'write', key };
  });
}

const workloads = {
  scattered: generateWorkload(5, (random) => Math.floor(random() * 100)),
  rising: generateWorkload(5, (_, written) => 10 + 3 * written.length),
  few: generateWorkload(5, (random) => 10 + 11 * Math.floor(random() * 8)),
};

/** One of the three preset workloads, or the reader’s own. */
export const selectWorkload = ({ keys, own }: Pick<State, 'keys' | 'own'>): readonly Operation[] =>
  keys === 'own' ? parseOperations(own) : workloads[keys];

/** Running totals, including the rows written to disk and the pages or files searched by reads. */
interface IoCounts {
  writes: number;
  reads: number;
  written: { tree: number; lsm: number };
  searched: { tree: number; lsm: number };
}

/** The state of both engines after an operation, and the I/O that it caused. */
export interface Snapshot {
  operation?: Operation;
  tree: BTree;
  lsm: LsmTree;
  io?: { tree: BTreeIo; lsm: LsmIo };
  counts: IoCounts;
}

const initialSnapshot: Snapshot = {
  tree: emptyTree,
  lsm: emptyLsm,
  counts: { writes: 0, reads: 0, written: { tree: 0, lsm: 0 }, searched: { tree: 0, lsm: 0 } },
};

/** Applies the operations to both engines. */
export const simulate = (operations: readonly Operation[], together: number): Snapshot =>
  operations.reduce(
    (now, operation, index) => applyOperation(now, operation, index, together),
    initialSnapshot,
  );

function applyOperation(before: Snapshot, operation: Operation, index: number, together: number): Snapshot {
  const isRead = operation.kind === 'read';
  const tree = (isRead ? readTree : writeTree)(before.tree, operation.key);
  const lsm = isRead
    ? readLsm(before.lsm, operation.key)
    : writeLsm(before.lsm, { key: operation.key, version: index }, together);
  const io = { tree: tree.io, lsm: lsm.io };
  return { operation, tree: tree.tree, lsm: lsm.lsm, io, counts: addCounts(before.counts, isRead, io) };
}

/** A page is always written in full, even if partly empty. A file has no empty slots. */
function addCounts(
  { writes, reads, written, searched }: IoCounts,
  isRead: boolean,
  { tree, lsm }: { tree: BTreeIo; lsm: LsmIo },
): IoCounts {
  const rows = (lsm.flushed?.rows.length ?? 0) + (lsm.compactedInto?.rows.length ?? 0);
  return {
    writes: writes + (isRead ? 0 : 1),
    reads: reads + (isRead ? 1 : 0),
    written: { tree: written.tree + tree.written.length * pageSize, lsm: written.lsm + rows },
    searched: {
      tree: searched.tree + (isRead && tree.read !== undefined ? 1 : 0),
      lsm: searched.lsm + lsm.searched.length,
    },
  };
}

/** Write, read and space amplification of one engine; `undefined` before the first write or read. */
export interface Amplification {
  written: number | undefined;
  searched: number | undefined;
  /** Row slots on disk per stored key. */
  space: number | undefined;
}

export function amplifications({ counts, tree, lsm }: Snapshot): { tree: Amplification; lsm: Amplification } {
  const { writes, reads, written, searched } = counts;
  const inPages = tree.disk.flatMap(({ keys }) => keys);
  const inFiles = filesNewestFirst(lsm).flatMap(({ rows }) => rows.map(({ key }) => key));
  return {
    tree: {
      written: ratio(written.tree, writes),
      searched: ratio(searched.tree, reads),
      space: ratio(tree.disk.length * pageSize, inPages.length),
    },
    lsm: {
      written: ratio(written.lsm, writes),
      searched: ratio(searched.lsm, reads),
      space: ratio(inFiles.length, new Set(inFiles).size),
    },
  };
}

const ratio = (count: number, of: number): number | undefined => (of === 0 ? undefined : count / of);
