import { expect, it } from 'vitest';
import { memory } from '../storage-fixture.ts';
import { retryingStore } from './retrying-store.ts';
import { emptyResults } from '../records.ts';
import { memoryStore } from './store-fixture.ts';
import type { WorkspaceStore } from './store.ts';
import { waitingRoomIn } from '../outbox.ts';

/** A browser whose database takes nothing while it is full; its `localStorage` has room of its own, unless `tight`. */
function browser({ tight = false } = {}) {
  const inner = memoryStore();
  const local = memory();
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
    let ring: (() => void) | undefined;
    const room = waitingRoomIn(() => (tight ? { ...local, setItem: noRoom } : local), tab);
    const store = retryingStore(failing, {
      room,
      timer: { start: (work) => (ring ??= work), cancel: () => (ring = undefined) },
    });
    const said: unknown[] = [];
    store.onProblem((trouble) => said.push(trouble));
    /** Until it is tried again, and that is over. */
    const wait = async () => {
      const work = ring;
      ring = undefined;
      work?.();
      for (let turn = 0; turn < 100; turn += 1) await Promise.resolve();
    };
    return { store, said, wait };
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

it('stores stages and copies by itself once there is room; until then they are in what is read', async () => {
  const { inner, disk, open, local } = browser();
  disk.isFull = false;
  const { store, said, wait } = open('one');
  await store.updateResults('lru', pass('first'));
  disk.isFull = true;
  expect((await store.updateResults('lru', pass('second'))).passed).toEqual(['first', 'second']);
  await store.addSnapshot(snapshot('a'));
  await store.addSnapshot(snapshot('bb'));
  await wait();
  expect((await store.readResults('lru')).passed).toEqual(['first', 'second']);
  expect([await texts(store), await texts(inner)]).toEqual([['bb', 'a'], []]);
  expect((await store.readAll()).snapshots).toHaveLength(2);
  disk.isFull = false;
  await wait();
  expect((await inner.readResults('lru')).passed).toEqual(['first', 'second']);
  expect(await texts(inner)).toEqual(['bb', 'a']);
  expect([said, local.length]).toEqual([[undefined, 'full', undefined], 0]);
});

it('finds what a tab that is gone could not store, and stores it once', async () => {
  const { inner, disk, open } = browser();
  const one = open('one');
  await one.store.updateResults('lru', pass('first'));
  await one.store.addSnapshot(snapshot('a'));
  const two = open('two');
  expect((await two.store.readResults('lru')).passed).toEqual(['first']);
  disk.isFull = false;
  await two.wait();
  await one.wait();
  expect((await inner.readResults('lru')).passed).toEqual(['first']);
  expect(await texts(inner)).toEqual(['a']);
});

it('lets nobody replace a text whose copy is only in memory, but keeps a submitted one there', async () => {
  const { inner, disk, open } = browser({ tight: true });
  const { store, wait } = open('one');
  await expect(store.addSnapshot(snapshot('a', 'reset'))).rejects.toThrow('no room');
  expect(store.hasUnsavedWrites()).toBe(false);
  await expect(store.addSnapshot(snapshot('bb'))).rejects.toThrow('no room');
  expect(store.hasUnsavedWrites()).toBe(true);
  disk.isFull = false;
  await wait();
  expect([await texts(inner), store.hasUnsavedWrites()]).toEqual([['bb'], false]);
});

it('does not bring back what was erased while it waited', async () => {
  const { inner, disk, open, local } = browser();
  const { store, wait } = open('one');
  await store.updateResults('lru', pass('first'));
  for (const key of [local.key(0) ?? '']) local.removeItem(key);
  disk.isFull = false;
  await wait();
  expect((await inner.readResults('lru')).passed).toEqual([]);
});
