import type { StateOf } from '../../../src/figures/parts/fragment.ts';
import { choiceKnob, wholeKnob, type Knob } from '../../../src/figures/parts/knobs.ts';
import { seededRandom } from '../../../src/figures/parts/random.ts';
import { emptyTree, pageSize, readTree, writeTree, type Tree, type TreeDeed } from './b-tree.ts';
import { emptyLsm, filesOf, readLsm, writeLsm, type Lsm, type LsmDeed } from './lsm-tree.ts';

/** The maximum length of a custom workload. */
export const mostTurns = 60;

/** Operations as text: `w42+r17` writes 42, then reads 17. Keys range from 0 to 99. */
const turnsKnob: Knob<string> = {
  start: '',
  holds: (value): value is string =>
    typeof value === 'string' &&
    /^([wr]\d\d?(\+[wr]\d\d?)*)?$/.test(value) &&
    turnsIn(value).length <= mostTurns,
  read: (text) => [text].find(turnsKnob.holds),
  tell: (value) => value,
};

export const knobs = {
  keys: choiceKnob('scattered', ['scattered', 'rising', 'few', 'own']),
  /** The number of flushed files that triggers a compaction. */
  together: wholeKnob(4, 2, 6),
  /** The number of operations done. */
  at: wholeKnob(16, 0, mostTurns),
  own: turnsKnob,
};
export type State = StateOf<typeof knobs>;

/** A read or write of one key. */
export interface Turn {
  does: 'write' | 'read';
  key: number;
}

export const turnsIn = (text: string): Turn[] =>
  text === ''
    ? []
    : text
        .split('+')
        .map((turn) => ({ does: turn[0] === 'r' ? 'read' : 'write', key: Number(turn.slice(1)) }));

export const textOf = (turns: readonly Turn[]): string =>
  turns.map(({ does, key }) => `${does === 'read' ? 'r' : 'w'}${key}`).join('+');

const lengthOfStream = 40;

/**
 * Generates a workload in which every fourth operation reads an existing key. `next` picks the keys to write.
 */
function streamOf(seed: number, next: (random: () => number, written: readonly number[]) => number): Turn[] {
  const random = seededRandom(seed);
  const written: number[] = [];
  return Array.from({ length: lengthOfStream }, (_, turn): Turn => {
    if (turn % 4 === 3) return { does: 'read', key: written[Math.floor(random() * written.length)] ?? 0 };
    const key = next(random, written);
    written.push(key);
    return { does: 'write', key };
  });
}

const streams = {
  scattered: streamOf(5, (random) => Math.floor(random() * 100)),
  rising: streamOf(5, (_, written) => 10 + 3 * written.length),
  few: streamOf(5, (random) => 10 + 11 * Math.floor(random() * 8)),
};

/** One of the three preset workloads, or the reader’s own. */
export const streamIn = ({ keys, own }: Pick<State, 'keys' | 'own'>): readonly Turn[] =>
  keys === 'own' ? turnsIn(own) : streams[keys];

/** Running totals, including the rows written to disk and the pages or files searched by reads. */
export interface Counts {
  writes: number;
  reads: number;
  written: { tree: number; lsm: number };
  looked: { tree: number; lsm: number };
}

/** The state of both engines after an operation, and the I/O that it caused. */
export interface Moment {
  turn?: Turn;
  tree: Tree;
  lsm: Lsm;
  did?: { tree: TreeDeed; lsm: LsmDeed };
  counts: Counts;
}

const begin: Moment = {
  tree: emptyTree,
  lsm: emptyLsm,
  counts: { writes: 0, reads: 0, written: { tree: 0, lsm: 0 }, looked: { tree: 0, lsm: 0 } },
};

/** Applies the operations to both engines. */
export const play = (turns: readonly Turn[], together: number): Moment =>
  turns.reduce((now, turn, index) => next(now, turn, index, together), begin);

function next(before: Moment, turn: Turn, index: number, together: number): Moment {
  const isRead = turn.does === 'read';
  const tree = (isRead ? readTree : writeTree)(before.tree, turn.key);
  const lsm = isRead
    ? readLsm(before.lsm, turn.key)
    : writeLsm(before.lsm, { key: turn.key, turn: index }, together);
  const did = { tree: tree.did, lsm: lsm.did };
  return { turn, tree: tree.tree, lsm: lsm.lsm, did, counts: counted(before.counts, isRead, did) };
}

/** A page is always written in full, even if partly empty. A file has no empty slots. */
function counted(
  { writes, reads, written, looked }: Counts,
  isRead: boolean,
  { tree, lsm }: { tree: TreeDeed; lsm: LsmDeed },
): Counts {
  const rows = (lsm.flushed?.rows.length ?? 0) + (lsm.into?.rows.length ?? 0);
  return {
    writes: writes + (isRead ? 0 : 1),
    reads: reads + (isRead ? 1 : 0),
    written: { tree: written.tree + tree.written.length * pageSize, lsm: written.lsm + rows },
    looked: {
      tree: looked.tree + (isRead && tree.read !== undefined ? 1 : 0),
      lsm: looked.lsm + lsm.looked.length,
    },
  };
}

/** Write, read and space amplification of one engine; `undefined` before the first write or read. */
export interface Amplification {
  written: number | undefined;
  looked: number | undefined;
  /** Row slots on disk per stored key. */
  room: number | undefined;
}

export function amplifications({ counts, tree, lsm }: Moment): { tree: Amplification; lsm: Amplification } {
  const { writes, reads, written, looked } = counts;
  const inPages = tree.disk.flatMap(({ keys }) => keys);
  const inFiles = filesOf(lsm).flatMap(({ rows }) => rows.map(({ key }) => key));
  return {
    tree: {
      written: share(written.tree, writes),
      looked: share(looked.tree, reads),
      room: share(tree.disk.length * pageSize, inPages.length),
    },
    lsm: {
      written: share(written.lsm, writes),
      looked: share(looked.lsm, reads),
      room: share(inFiles.length, new Set(inFiles).size),
    },
  };
}

const share = (count: number, of: number): number | undefined => (of === 0 ? undefined : count / of);
