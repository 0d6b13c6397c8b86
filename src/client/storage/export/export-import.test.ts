import { expect, it } from 'vitest';
import { markRead, readDateOf } from '../progress/read-marks.ts';
import { memory } from '../storage-fixture.ts';
import { codeJournal } from '../journal.ts';
import { memoryStore } from '../database/store-fixture.ts';
import { eraseAll, exportAll, importAll } from './export-import.ts';

const noon = new Date('2026-03-12T12:00:00Z');
const browser = () => ({ store: memoryStore(), local: memory() });
const write = (text: string, revision: number, updatedAt: number) => ({
  slug: 'lru-cache',
  files: { 'a.ts': text },
  kataVersion: 1,
  revision,
  updatedAt,
});

it('takes code and notes to another browser in one file', async () => {
  const [one, other] = [browser(), browser()];
  await one.store.saveWorkspace(write('mine', 1, 5), 0);
  markRead(one.local, 'caching/lru', noon);
  expect(await importAll(await exportAll(one, noon), other)).toBe(
    'Imported your work on 1 kata and 1 lesson.',
  );
  expect((await other.store.readWorkspace('lru-cache'))?.files).toEqual({ 'a.ts': 'mine' });
  expect(readDateOf(other.local, 'caching/lru')).toEqual(noon);
});

it('says where newer code stays, and keeps the older one in the history', async () => {
  const [one, other] = [browser(), browser()];
  await one.store.saveWorkspace(write('older', 1, 5), 0);
  await other.store.saveWorkspace(write('newer', 1, 9), 0);
  expect(await importAll(await exportAll(one, noon), other)).toContain(
    'Where the code here is newer, it stays',
  );
  expect((await other.store.readWorkspace('lru-cache'))?.files).toEqual({ 'a.ts': 'newer' });
  expect(await other.store.listSnapshots('lru-cache')).toMatchObject([{ files: { 'a.ts': 'older' } }]);
});

it('exports what a closed tab left unsaved: as the text it grew from, or else as a copy', async () => {
  const one = browser();
  await one.store.saveWorkspace(write('saved', 1, 5), 0);
  const leave = (tab: string, text: string, base: number) =>
    codeJournal('lru-cache', one.local, tab).write({ files: { 'a.ts': text }, base, kataVersion: 1 });
  leave('a', 'last words', 1);
  leave('b', 'late words', 0);
  const other = browser();
  await importAll(await exportAll(one, noon), other);
  expect((await other.store.readWorkspace('lru-cache'))?.files).toEqual({ 'a.ts': 'last words' });
  expect(await other.store.listSnapshots('lru-cache')).toMatchObject([{ files: { 'a.ts': 'late words' } }]);
});

it('erases all that is the site’s, and nothing else', async () => {
  const one = browser();
  await one.store.saveWorkspace(write('mine', 1, 5), 0);
  markRead(one.local, 'caching/lru', noon);
  one.local.setItem('another', 'x');
  await eraseAll(one);
  expect(await one.store.readAll()).toEqual({ workspaces: [], results: [], snapshots: [] });
  expect([one.local.length, one.local.getItem('another')]).toEqual([1, 'x']);
});
