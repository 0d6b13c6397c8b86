import { readFileSync } from 'node:fs';
import { expect, test, type Page } from '@playwright/test';

const lesson = '/lessons/designs/url-shortener/';

test('a design is loaded until it gives way, changed and shared, all by keyboard', async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.goto(lesson);
  const lab = page.locator('#w-url-shortener');
  await lab.scrollIntoViewIfNeeded();
  await page.locator('astro-island:not([ssr]) #w-url-shortener').waitFor();
  const load = lab.getByRole('slider', { name: 'Load' });
  await expect(lab).toContainText('What gives way first?');
  await expect(lab.locator('.figure-said')).toContainText('The objective holds.');

  // The guess raises the load until something gives way.
  await lab.getByRole('button', { name: /^Redirects/ }).press('Enter');
  await expect(lab.locator('.figure-said')).toContainText('You said Redirects. First to give way: Links.');
  await expect(lab.getByRole('button', { name: /^Links.*gives way/ })).toBeVisible();
  await expect(load).toHaveAttribute('aria-valuetext', /^×(20|30|50)$/);

  await lab.getByRole('button', { name: 'A cache, and counts summed' }).press('Enter');
  await expect(lab.locator('.figure-said')).toContainText('The objective holds.');
  await load.press('End');
  await expect(lab.locator('.figure-said')).toContainText('First to give way: Redirects.');

  await lab.getByRole('link', { name: 'Link to this state' }).press('Enter');
  const copied = new URL(await page.evaluate(() => navigator.clipboard.readText()));
  expect(copied.hash).toBe('#w-url-shortener=load=10000,step=2,incident=0');
  const other = await context.newPage();
  await other.goto(lesson + copied.hash);
  await expect(other.locator('#w-url-shortener .figure-said')).toContainText('First to give way: Redirects.');

  await lab.getByRole('button', { name: 'Undo' }).press('Enter');
  await expect(lab.locator('.figure-said')).toContainText('The objective holds.');
});

test('what may go wrong in a design of one’s own is added, changed and seen', async ({ page }) => {
  await page.goto('/lab/sheet/');
  const sheet = page.locator('astro-island:not([ssr]) #w-sheet');
  await sheet.getByRole('button', { name: 'Add an incident' }).press('Enter');
  await expect(sheet.getByRole('list', { name: 'What happened' })).toContainText('Service: dead');
  await sheet.getByLabel('what happens').selectOption('is cut off');
  await expect(sheet.getByRole('list', { name: 'What happened' })).toContainText('Service is cut off');
  await sheet.getByRole('button', { name: 'all goes well' }).press('Enter');
  await expect(sheet.locator('.figure-said')).toContainText('The objective holds.');
});

test('a design of one’s own is built, kept, shared and taken from text', async ({ page }) => {
  await page.goto('/lab/sheet/');
  const sheet = page.locator('astro-island:not([ssr]) #w-sheet');
  await sheet.getByRole('combobox', { name: 'Add' }).selectOption('Database');
  await sheet.getByRole('button', { name: 'Add behind Service' }).press('Enter');
  await sheet.getByLabel('work for a read').fill('40');
  await sheet.getByLabel('work for a read').press('Tab');
  await sheet.getByRole('slider', { name: 'Load' }).press('ArrowRight');
  await expect(sheet.locator('.figure-said')).toContainText('First to give way: Database.');
  await expect(sheet.getByText('Saved in this browser.')).toBeVisible();

  await sheet.getByRole('link', { name: 'Link to this state' }).press('Enter');
  await page.reload();
  await expect(sheet.locator('.figure-said')).toContainText('First to give way: Database.');

  await page.goto('/lab/');
  await page.goto('/lab/sheet/');
  await sheet.getByLabel('Your designs').selectOption('A design of my own');
  await expect(sheet.getByRole('button', { name: /^Database/ })).toBeVisible();
  await sheet.getByText('The design as text', { exact: true }).click();
  await sheet.getByRole('textbox', { name: 'The design as text' }).fill('{ "parts": {} }');
  await sheet.getByRole('button', { name: 'Use this text' }).press('Enter');
  await expect(sheet.getByText('This design cannot run: nobody asks for anything')).toBeVisible();
  await expect(sheet.getByRole('button', { name: /^Database/ })).toBeVisible();
});

/** Stores a kata as passed, with this code. */
async function pass(
  page: Page,
  slug: string,
  stages: string[],
  files: Record<string, string>,
): Promise<void> {
  await page.goto('/katas/');
  await page.evaluate(
    async ([name, passed, texts]) => {
      const request = indexedDB.open('lockstep');
      await new Promise((resolve) => (request.onsuccess = resolve));
      const change = request.result.transaction(['workspaces', 'results'], 'readwrite');
      change.objectStore('results').put({ slug: name, passed, hints: {} });
      const workspace = { slug: name, files: texts, kataVersion: 1, revision: 1, updatedAt: 1 };
      change.objectStore('workspaces').put(workspace);
      await new Promise((resolve) => (change.oncomplete = resolve));
      request.result.close();
    },
    [slug, stages, files] as const,
  );
}

test('the system you built is the URL shortener, and fills up as katas are passed', async ({ page }) => {
  await page.goto('/lab/built/');
  await expect(page.locator('.standfirst')).toContainText('A URL shortener');
  await expect(page.locator('.lab-pieces')).toContainText('So far all of it is ours.');
  await pass(page, 'lru-cache', ['store', 'evict', 'constant', 'expire', 'load'], {
    'lru-cache.ts': readFileSync('katas/lru-cache/solution/lru-cache.ts', 'utf8'),
  });
  await page.goto('/lab/built/');
  await expect(page.locator('.lab-pieces')).toContainText('you, in An LRU cache');
});

test('a passed kata does its part, and what it throws is told', async ({ page }) => {
  const stages = ['store', 'evict', 'constant', 'expire', 'load'];
  const solution = readFileSync('katas/lru-cache/solution/lru-cache.ts', 'utf8');
  await pass(page, 'lru-cache', stages, { 'lru-cache.ts': solution });
  const state = `${lesson}#w-url-shortener=load=10,step=2`;
  await page.goto(state);
  const lab = page.locator('#w-url-shortener');
  const own = lab.getByRole('button', { name: 'An LRU cache' });
  await own.press('Enter');
  await expect(lab.getByRole('button', { name: /^Cache.*your code/ })).toBeVisible();
  await expect(lab.locator('.lab-told:not(.is-busy) .figure-said')).toContainText('The objective holds.');

  await pass(page, 'lru-cache', stages, {
    'lru-cache.ts': 'export class LruCache { get() { throw new Error("lost") } }',
  });
  await page.goto(state);
  await own.press('Enter');
  await expect(lab.locator('.figure-said')).toContainText('Cache: your code threw Error: lost');
});

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false });

  test('the design stands there, with a table of what it does at each load', async ({ page }) => {
    await page.goto(lesson);
    await expect(page.locator('#w-url-shortener .lab-picture')).toContainText('Redirects');
    await expect(page.locator('.lab-record')).toContainText('Links');
  });
});
