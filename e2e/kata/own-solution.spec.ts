import { expect, test } from '@playwright/test';
import { databaseName } from '../../src/domain/storage-names.ts';
import { openKata } from '../support/kata-page.ts';

test('who has passed a kata goes on from it with their own code, or with ours', async ({ page }) => {
  // A page that opens the storage and writes no code.
  await page.goto('/katas/');
  await expect(
    page.locator('.kata-path').filter({ hasText: 'Goes on from Raft leader election' }),
  ).toBeVisible();
  await page.evaluate(async (database) => {
    const request = indexedDB.open(database);
    await new Promise((resolve) => (request.onsuccess = resolve));
    const change = request.result.transaction(['snapshots'], 'readwrite');
    change.objectStore('snapshots').put({
      slug: 'raft-election',
      files: { 'raft-node.ts': 'export class RaftNode {} // mine\n' },
      kataVersion: 2,
      at: 1,
      reason: 'submit',
      passed: ['stand', 'vote', 'lead', 'restart', 'chaos'],
    });
    await new Promise((resolve) => (change.oncomplete = resolve));
    request.result.close();
  }, databaseName);
  await openKata(page, 'raft-log');
  await page.getByRole('tab', { name: 'raft-node.ts' }).click();
  const editor = page.locator('.monaco-editor').first();
  await expect(editor).toContainText('import');
  await page.getByRole('button', { name: 'Take mine' }).click();
  await expect(editor).toContainText('mine');
  await page.getByRole('button', { name: 'Take ours' }).click();
  await expect(editor).toContainText('import');
});
