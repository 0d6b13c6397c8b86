import 'fake-indexeddb/auto';
import { IDBFactory } from 'fake-indexeddb';
import { expect, it } from 'vitest';
import { keysIn } from './course-storage.ts';
import { createConnection } from './database/connection.ts';
import { idbStore } from './database/idb-store.ts';
import { moveRenamedRecords } from './database/renamed-records.ts';
import { moveRenamedKeys } from './former-katas.ts';
import { memoryStorage } from './memory-storage.ts';

const renames = new Map([['inbox', 'webhooks']]);

const workspace = (slug: string, text: string, updatedAt: number) => ({
  slug,
  files: { 'a.ts': text },
  kataVersion: 1,
  revision: 1,
  updatedAt,
});

it('moves code in both languages, passes and the history, and loses neither of two versions', async () => {
  globalThis.indexedDB = new IDBFactory();
  const connection = createConnection();
  const store = idbStore(connection);
  await store.saveWorkspace(workspace('inbox', 'old', 1), 0);
  await store.saveWorkspace(workspace('webhooks', 'new', 2), 0);
  await store.saveWorkspace(workspace('inbox.python', 'python', 1), 0);
  await store.saveWorkspace(workspace('inbox-two', 'other', 1), 0);
  await store.updateResults('inbox', (results) => ({ ...results, passed: ['shape'] }));
  await moveRenamedRecords(await connection.open(), renames);
  expect(await store.readAll()).toMatchObject({
    workspaces: [
      { slug: 'inbox-two' },
      { slug: 'webhooks', files: { 'a.ts': 'new' } },
      { slug: 'webhooks.python', files: { 'a.ts': 'python' } },
    ],
    results: [{ slug: 'webhooks', passed: ['shape'] }],
    snapshots: [{ slug: 'webhooks', files: { 'a.ts': 'old' } }],
  });
  connection.close();
});

it('moves unsaved code and skips', () => {
  const storage = memoryStorage();
  for (const key of ['unsaved:inbox.python:tab', 'skip:inbox', 'skip:inbox/lesson'])
    storage.setItem(`lockstep:${key}`, key);
  moveRenamedKeys(storage, renames);
  expect(keysIn(storage, '').sort()).toEqual([
    'lockstep:skip:inbox/lesson',
    'lockstep:skip:webhooks',
    'lockstep:unsaved:webhooks.python:tab',
  ]);
  expect(storage.getItem('lockstep:skip:webhooks')).toBe('skip:inbox');
});
