import { expect, test } from 'vitest';
import { seededRandom } from '../../../src/figures/parts/random.ts';
import { pageSize } from './b-tree.ts';
import { filesOf } from './lsm-tree.ts';
import { amplifications, knobs, play, streamIn, textOf, turnsIn, type Turn } from './model.ts';
import { lsmSays, sumSays, treeSays } from './words.ts';

const scattered = streamIn({ keys: 'scattered', own: '' });
const both = (turns: readonly Turn[], together: number) => {
  const { tree, lsm } = amplifications(play(turns, together));
  const one = (of: typeof tree) =>
    [of.written, of.looked, of.room].map((value) => Number((value ?? 0).toFixed(1)));
  return { tree: one(tree), lsm: one(lsm) };
};

test('both engines find exactly what was written, and no page holds more than four keys', () => {
  const random = seededRandom(1);
  const keys = Array.from({ length: 150 }, () => Math.floor(random() * 100));
  const turns = keys.map((key): Turn => ({ does: 'write', key }));
  const after = play(turns, 3);
  expect(after.tree.disk.every((page) => page.keys.length <= pageSize)).toBe(true);
  for (let key = 0; key < 100; key += 1) {
    const { did } = play([...turns, { does: 'read', key }], 3);
    expect([did?.tree.found, did?.lsm.found], String(key)).toEqual(Array(2).fill(keys.includes(key)));
  }
});

test('a read finds the newest version first, and a missing key searches every file', () => {
  const turns = turnsIn('w1+w2+w3+w4+w1+w5+w6+w7+w8+w9+w10+w11');
  const looked = (key: number) => play([...turns, { does: 'read', key }], 4).did?.lsm.looked;
  expect(looked(1)).toEqual([3, 2]);
  expect(looked(4)).toEqual([3, 2, 1]);
  expect(looked(99)).toEqual([3, 2, 1]);
});

test('compaction keeps the newest version of each key and rewrites all rows', () => {
  const { lsm, counts, did } = play(turnsIn('w1+w2+w3+w4+w1+w2+w3+w5'), 2);
  expect(filesOf(lsm)).toHaveLength(1);
  expect(did?.lsm.into?.rows.map(({ key, turn }) => [key, turn])).toEqual([
    [1, 4],
    [2, 5],
    [3, 6],
    [4, 3],
    [5, 7],
  ]);
  expect(counts.written.lsm).toBe(4 + 4 + 5);
});

test('sequential keys fill the pages, and each page is written once', () => {
  const turns = Array.from({ length: 40 }, (_, key): Turn => ({ does: 'write', key }));
  const { tree, counts } = play(turns, 4);
  expect(tree.disk.slice(0, -1).every(({ keys }) => keys.length === pageSize)).toBe(true);
  expect(counts.written.tree).toBe(36);
});

test('the widget starts at a read that searches three files', () => {
  const { did } = play(scattered.slice(0, knobs.at.start), knobs.together.start);
  expect([did?.lsm.looked, did?.tree.read, did?.tree.found]).toEqual([[3, 2, 1], 1, true]);
  expect(both(scattered.slice(0, 16), 4)).toEqual({ tree: [3.3, 0.5, 1.5], lsm: [1, 1.3, 1.1] });
});

test('the amplifications after all 40 operations match the lesson', () => {
  expect(both(scattered, 4)).toEqual({ tree: [4.1, 0.7, 1.2], lsm: [1.4, 1.3, 1.2] });
  expect(both(scattered, 2).lsm).toEqual([2.4, 0.9, 1.1]);
  expect(both(streamIn({ keys: 'rising', own: '' }), 4).tree).toEqual([1.9, 0.7, 1.1]);
});

test('a workload round-trips through a link, and invalid values are rejected', () => {
  expect(textOf(turnsIn('w42+r7+w0'))).toBe('w42+r7+w0');
  for (const wrong of ['w100', 'x1', 'w1+', 'w1 r2', Array(61).fill('w1').join('+')])
    expect(knobs.own.read(wrong), wrong).toBe(undefined);
});

test('the summary says that half a page moves only if more than the new key moves', () => {
  const rising = streamIn({ keys: 'rising', own: '' });
  for (const stream of [rising, scattered])
    for (let at = 1; at <= stream.length; at += 1) {
      const now = play(stream.slice(0, at), 4);
      const [, added] = now.did?.tree.split ?? [];
      if (added === undefined) continue;
      const page = now.tree.held.id === added ? now.tree.held : now.tree.disk.find(({ id }) => id === added);
      expect(treeSays(now).includes('half of it moves'), `${at}`).toBe((page?.keys.length ?? 0) > 1);
    }
  expect(treeSays(play(rising.slice(0, 6), 4))).toContain(
    'It is full, and 22 comes after all other keys, so it begins a new page, 2, in memory. Page 1 is written to disk.',
  );
});

test('the summaries cover a split, a missing key and an empty workload', () => {
  expect(treeSays(play(turnsIn('w1+w2+w3+w5+w4'), 4))).toBe(
    'Page 1 is already in memory. It is full, so half of it moves to a new page, 2. Page 1 is written to disk; the other stays in memory, with 4.',
  );
  expect(lsmSays(play(turnsIn('w1+w2+w3+w5+w4+r9'), 4))).toContain('9 does not exist');
  expect(sumSays(play([], 4))).toContain('Neither');
});
