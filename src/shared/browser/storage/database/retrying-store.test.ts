import { expect, it } from 'vitest';
import { memoryStorage } from '../memory-storage.ts';
import { openJournal, tabJournal } from '../journal.ts';
import { retryingStore } from './retrying-store.ts';
import { emptyResults } from '../records.ts';
import { memoryStore } from './store-fixture.ts';
import type { WorkspaceStore } from './store.ts';

/** A browser whose database rejects writes while the disk is full. `localStorage` still works, unless `isLocalFull`. */
function browser({ isLocalFull = false } = {}) {
  const inner = memoryStore();
  const local = memoryStorage();
  const disk = { isFull: true };
  const refused = () => Promise.reject(new DOMException('no room', 'QuotaExceededError'));
  const failing: WorkspaceStore = {
    ...inner,
    updateResults: (...given) => (disk.isFull ? refused() : inner.updateResults(...given)),
    addSnapshot: (...given) => (disk.isFull ? refused() : inner.addSnapshot(...given)),
  };
  const noRoom = () => {
    throw new DOMException('no room', 'QuotaExceededError');
  };
  const open = (tab: string) => {
    let retryTask: (() => void) | undefined;
    const journal = openJournal(isLocalFull ? { ...local, setItem: noRoom } : local, 'waiting');
    const store = retryingStore(failing, tabJournal(journal, '', tab), (task) => (retryTask ??= task));
    const problems: unknown[] = [];
    store.onProblem((problem) => problems.push(problem));
    /** Runs the scheduled retry to completion. */
    const fireRetry = async () => {
      const work = retryTask;
      retryTask = undefined;
      work?.();
      for (let turn = 0; turn < 100; turn += 1) await Promise.resolve();
    };
    return { store, problems, fireRetry };
  };
  return { inner, disk, local, open };
}

const pass = (stage: string) => (old: ReturnType<typeof emptyResults>) => ({
  ...old,
  passed: [...old.passed, stage],
});
const snapshot = (text: string, reason: 'submit' | 'reset' = 'submit') => ({
  slug: 'lru',
  files: { 'a.ts': text },
  kataVersion: 1,
  at: text.length,
  reason,
});
const texts = async (store: WorkspaceStore) =>
  (await store.listSnapshots('lru')).map(({ files }) => files['a.ts']);

it('retries results and snapshots until they are stored, and includes them in reads meanwhile', async () => {
  const { inner, disk, open, local } = browser();
  disk.isFull = false;
  const { store, problems, fireRetry } = open('one');
  await store.updateResults('lru', pass('first'));
  disk.isFull = true;
  expect((await store.updateResults('lru', pass('second'))).passed).toEqual(['first', 'second']);
  await store.addSnapshot(snapshot('a'));
  await store.addSnapshot(snapshot('bb'));
  await fireRetry();
  expect((await store.readResults('lru')).passed).toEqual(['first', 'second']);
  expect([await texts(store), await texts(inner)]).toEqual([['bb', 'a'], []]);
  expect((await store.readAll()).snapshots).toHaveLength(2);
  disk.isFull = false;
  await fireRetry();
  expect((await inner.readResults('lru')).passed).toEqual(['first', 'second']);
  expect(await texts(inner)).toEqual(['bb', 'a']);
  expect([problems, local.length]).toEqual([[undefined, 'full', undefined], 0]);
});

it('recovers another tab’s pending writes, and stores them only once', async () => {
  const { inner, disk, open } = browser();
  const one = open('one');
  await one.store.updateResults('lru', pass('first'));
  await one.store.addSnapshot(snapshot('a'));
  const two = open('two');
  expect((await two.store.readResults('lru')).passed).toEqual(['first']);
  disk.isFull = false;
  await two.fireRetry();
  await one.fireRetry();
  expect((await inner.readResults('lru')).passed).toEqual(['first']);
  expect(await texts(inner)).toEqual(['a']);
});

it('rejects a snapshot that cannot be journalled, but still retries a submitted one', async () => {
  const { inner, disk, open } = browser({ isLocalFull: true });
  const { store, fireRetry } = open('one');
  await expect(store.addSnapshot(snapshot('a', 'reset'))).rejects.toThrow('no room');
  expect(store.hasUnsavedWrites()).toBe(false);
  await expect(store.addSnapshot(snapshot('bb'))).rejects.toThrow('no room');
  expect(store.hasUnsavedWrites()).toBe(true);
  disk.isFull = false;
  await fireRetry();
  expect([await texts(inner), store.hasUnsavedWrites()]).toEqual([['bb'], false]);
});

it('does not restore pending writes that were erased', async () => {
  const { inner, disk, open, local } = browser();
  const { store, fireRetry } = open('one');
  await store.updateResults('lru', pass('first'));
  for (const key of [local.key(0) ?? '']) local.removeItem(key);
  disk.isFull = false;
  await fireRetry();
  expect((await inner.readResults('lru')).passed).toEqual([]);
});

it('stores the pending writes that a released version left, and skips a corrupt entry', async () => {
  const { inner, disk, open, local } = browser();
  const results = [pass('first')(emptyResults('lru'))];
  local.setItem('lockstep:waiting:old', JSON.stringify({ results, snapshots: [snapshot('a')] }));
  local.setItem('lockstep:waiting:corrupt', '{}');
  disk.isFull = false;
  await open('new').fireRetry();
  expect([(await inner.readResults('lru')).passed, await texts(inner)]).toEqual([['first'], ['a']]);
  expect(local.getItem('lockstep:waiting:old')).toBeNull();
});

it('does not add a pending snapshot that the history already has', async () => {
  const { inner, disk, open } = browser();
  const { store, fireRetry } = open('one');
  await store.addSnapshot(snapshot('a'));
  await inner.addSnapshot(snapshot('a'));
  await inner.addSnapshot(snapshot('bb', 'reset'));
  disk.isFull = false;
  await fireRetry();
  expect(await texts(store)).toEqual(['bb', 'a']);
});

it('keeps the pending results of several katas', async () => {
  const { store } = browser().open('one');
  await store.updateResults('lru', pass('first'));
  await store.updateResults('ring', pass('second'));
  expect((await store.readAll()).results).toMatchObject([{ passed: ['first'] }, { passed: ['second'] }]);
});
