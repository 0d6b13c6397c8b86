import { expect, test } from 'vitest';
import { seededRandom } from 'lockstep/figures/parts/random.ts';
import { pageSize } from './b-tree.ts';
import { filesNewestFirst } from './lsm-tree.ts';
import {
  amplifications,
  knobs,
  simulate,
  selectWorkload,
  formatOperations,
  parseOperations,
  type Operation,
} from './model.ts';
import { describeLsm, summarise, describeTree } from './summary.ts';

const scattered = selectWorkload({ keys: 'scattered', own: '' });
const amplificationsAfter = (operations: readonly Operation[], together: number) => {
  const { tree, lsm } = amplifications(simulate(operations, together));
  const one = (of: typeof tree) =>
    [of.written, of.searched, of.space].map((value) => Number((value ?? 0).toFixed(1)));
  return { tree: one(tree), lsm: one(lsm) };
};

test('both engines find exactly what was written, and no page holds more than four keys', () => {
  const random = seededRandom(1);
  const keys = Array.from({ length: 150 }, () => Math.floor(random() * 100));
  const operations = keys.map((key): Operation => ({ kind: 'write', key }));
  const after = simulate(operations, 3);
  expect(after.tree.disk.every((page) => page.keys.length <= pageSize)).toBe(true);
  for (let key = 0; key < 100; key += 1) {
    const { io } = simulate([...operations, { kind: 'read', key }], 3);
    expect([io?.tree.found, io?.lsm.found], String(key)).toEqual(Array(2).fill(keys.includes(key)));
  }
});

test('a read finds the newest version first, and a missing key searches every file', () => {
  const operations = parseOperations('w1+w2+w3+w4+w1+w5+w6+w7+w8+w9+w10+w11');
  const searched = (key: number) => simulate([...operations, { kind: 'read', key }], 4).io?.lsm.searched;
  expect(searched(1)).toEqual([3, 2]);
  expect(searched(4)).toEqual([3, 2, 1]);
  expect(searched(99)).toEqual([3, 2, 1]);
});

test('compaction keeps the newest version of each key and rewrites all rows', () => {
  const { lsm, counts, io } = simulate(parseOperations('w1+w2+w3+w4+w1+w2+w3+w5'), 2);
  expect(filesNewestFirst(lsm)).toHaveLength(1);
  expect(io?.lsm.compactedInto?.rows.map(({ key, version }) => [key, version])).toEqual([
    [1, 4],
    [2, 5],
    [3, 6],
    [4, 3],
    [5, 7],
  ]);
  expect(counts.written.lsm).toBe(4 + 4 + 5);
});

test('sequential keys fill the pages, and each page is written once', () => {
  const operations = Array.from({ length: 40 }, (_, key): Operation => ({ kind: 'write', key }));
  const { tree, counts } = simulate(operations, 4);
  expect(tree.disk.slice(0, -1).every(({ keys }) => keys.length === pageSize)).toBe(true);
  expect(counts.written.tree).toBe(36);
});

test('the widget starts at a read that searches three files', () => {
  const { io } = simulate(scattered.slice(0, knobs.at.start), knobs.together.start);
  expect([io?.lsm.searched, io?.tree.read, io?.tree.found]).toEqual([[3, 2, 1], 1, true]);
  expect(amplificationsAfter(scattered.slice(0, 16), 4)).toEqual({
    tree: [3.3, 0.5, 1.5],
    lsm: [1, 1.3, 1.1],
  });
});

test('the amplifications after all 40 operations match the lesson', () => {
  expect(amplificationsAfter(scattered, 4)).toEqual({ tree: [4.1, 0.7, 1.2], lsm: [1.4, 1.3, 1.2] });
  expect(amplificationsAfter(scattered, 2).lsm).toEqual([2.4, 0.9, 1.1]);
  expect(amplificationsAfter(selectWorkload({ keys: 'rising', own: '' }), 4).tree).toEqual([1.9, 0.7, 1.1]);
});

test('a workload round-trips through a link, and invalid values are rejected', () => {
  expect(formatOperations(parseOperations('w42+r7+w0'))).toBe('w42+r7+w0');
  for (const invalid of ['w100', 'x1', 'w1+', 'w1 r2', Array(61).fill('w1').join('+')])
    expect(knobs.own.read(invalid), invalid).toBe(undefined);
});

test('the summary says that half a page moves only if more than the new key moves', () => {
  const rising = selectWorkload({ keys: 'rising', own: '' });
  for (const workload of [rising, scattered])
    for (let at = 1; at <= workload.length; at += 1) {
      const now = simulate(workload.slice(0, at), 4);
      const [, added] = now.io?.tree.split ?? [];
      if (added === undefined) continue;
      const page =
        now.tree.cached.id === added ? now.tree.cached : now.tree.disk.find(({ id }) => id === added);
      expect(describeTree(now).includes('half of it moves'), `${at}`).toBe((page?.keys.length ?? 0) > 1);
    }
  expect(describeTree(simulate(rising.slice(0, 6), 4))).toContain(
    'It is full, and 22 comes after all other keys, so it starts a new page, 2, in memory. Page 1 is written to disk.',
  );
});

test('the summaries cover a split, a missing key and an empty workload', () => {
  expect(describeTree(simulate(parseOperations('w1+w2+w3+w5+w4'), 4))).toBe(
    'Page 1 is already in memory. It is full, so it splits, and half of it moves to a new page, 2. Page 1 is written to disk; the other stays in memory, with 4.',
  );
  expect(describeLsm(simulate(parseOperations('w1+w2+w3+w5+w4+r9'), 4))).toContain('9 does not exist');
  expect(summarise(simulate([], 4))).toContain('Neither');
});
