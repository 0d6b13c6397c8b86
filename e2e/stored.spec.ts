import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@playwright/test';
import type { Page } from '@playwright/test';
import { fillEditor, openKata } from './kata-page.ts';

/** What browsers hold since the first release, an export made with it, and what a learner had then. */
const folder = join(import.meta.dirname, 'stored/939ed66');
const read = <T>(name: string): T => JSON.parse(readFileSync(join(folder, name), 'utf8')) as T;

interface Stored {
  localStorage: Record<string, string>;
  databases: {
    name: string;
    version: number;
    stores: {
      name: string;
      keyPath: string;
      autoIncrement: boolean;
      indexes: { name: string; keyPath: string; unique: boolean }[];
      records: { value: unknown }[];
    }[];
  }[];
}
interface Expected {
  katas: { slug: string; text: string[]; stagesPassed: number; attempts: number }[];
  lessonsRead: string[];
}
const { katas, lessonsRead } = read<Expected>('expected.json');

/** Fills the browser's storage as it was, from a page that opens none of it. */
async function fill(page: Page): Promise<void> {
  await page.goto('/404.html');
  await page.evaluate(async (stored) => {
    for (const [key, value] of Object.entries(stored.localStorage)) localStorage.setItem(key, value);
    for (const { name, version, stores } of stored.databases) {
      const request = indexedDB.open(name, version);
      request.onupgradeneeded = () => {
        for (const { name: table, keyPath, autoIncrement, indexes, records } of stores) {
          const store = request.result.createObjectStore(table, { keyPath, autoIncrement });
          for (const { name: index, keyPath: path, unique } of indexes)
            store.createIndex(index, path, { unique });
          for (const { value } of records) store.put(value);
        }
      };
      await new Promise((resolve, reject) => {
        request.onsuccess = resolve;
        request.onerror = () => reject(request.error ?? new Error('The database did not open.'));
      });
      request.result.close();
    }
  }, read<Stored>('storage.json'));
}

/** Chooses from the menu of all that can be done with one's work. */
async function chooseWork(page: Page, entry: string): Promise<void> {
  await page.getByText('Your work', { exact: true }).click();
  await page.getByRole('button', { name: entry }).click();
}

async function expectWork(page: Page): Promise<void> {
  for (const { slug, text, stagesPassed, attempts } of katas) {
    await openKata(page, slug);
    for (const line of text) {
      await expect(page.locator('.monaco-editor .view-lines').first()).toContainText(
        line.replaceAll(' ', '\u00a0'),
      );
    }
    await chooseWork(page, 'History…');
    await expect(page.getByRole('dialog').getByRole('button', { name: 'Restore' })).toHaveCount(attempts);
    await page.keyboard.press('Escape');
    await page.goto('/katas/');
    await expect(page.locator(`[data-kata-progress="${slug}"]`)).toHaveText(
      `, ${String(stagesPassed)} passed`,
    );
  }
}

test('what a browser has stored since the first release is all there', async ({ page }) => {
  await fill(page);
  await expectWork(page);
  for (const lesson of lessonsRead) {
    await page.goto(`/lessons/${lesson}/`);
    await expect(page.locator('read-mark')).toContainText('Read on December 18, 2026');
  }
});

test('an export of the first release can be imported', async ({ page }) => {
  await openKata(page);
  const choosing = page.waitForEvent('filechooser');
  await chooseWork(page, 'Import a file…');
  await (await choosing).setFiles(join(folder, 'backup.json'));
  await expect(page.getByText('Imported your work on 2 katas.')).toBeVisible();
  await expectWork(page);
});

test('one kata is handed in as a file with the learner’s name', async ({ page }) => {
  await openKata(page);
  await chooseWork(page, 'Hand in…');
  await page.getByLabel('Your name or student number').fill('Ada Lovelace');
  const saving = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Save the file' }).click();
  const file = await saving;
  expect(file.suggestedFilename()).toBe('Ada-Lovelace-lru-cache.json');
  const { name, workspaces } = JSON.parse(readFileSync(await file.path(), 'utf8')) as Record<string, unknown>;
  expect({ name, workspaces }).toMatchObject({ name: 'Ada Lovelace', workspaces: [{ slug: 'lru-cache' }] });
});

test('the first edit asks the browser to keep it, and Safari’s users are offered the export', async ({
  page,
}) => {
  let asked = 0;
  await page.exposeFunction('persist', () => (asked += 1));
  await page.addInitScript(`
    Object.defineProperty(navigator, 'vendor', { value: 'Apple Computer, Inc.' });
    navigator.storage.persist = () => persist();`);
  await openKata(page);
  expect(asked).toBe(0);
  await fillEditor(page, '// mine');
  await expect.poll(() => asked).toBe(1);
  const saving = page.waitForEvent('download');
  await page.getByText('Safari deletes it after 7 days').getByRole('button', { name: 'Export' }).click();
  expect(readFileSync(await (await saving).path(), 'utf8')).toContain('// mine');
});
