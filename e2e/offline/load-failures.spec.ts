import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test, type Page } from '@playwright/test';
import { staticImports } from '../../src/client/loading/fetch-modules.ts';
import { everything, startChangingHost, type ChangingHost } from '../support/changing-host.ts';
import { fillEditor } from '../support/kata-page.ts';
import { siteFolder } from '../support/serve.ts';

// No service worker helps here: so it is in the first seconds of a first visit, and over plain http.
test.use({ serviceWorkers: 'block' });

async function reconnect(page: Page, host: ChangingHost, but?: RegExp): Promise<void> {
  host.unreachable = but;
  await page.evaluate(() => dispatchEvent(new Event('online')));
}

test('Run, the editor and the search say that they are missing, and come by themselves', async ({ page }) => {
  test.slow();
  using host = await startChangingHost();
  await page.goto(`${host.origin}/lessons/caching/lru/`);
  const snippet = page.locator('runnable-code');
  await snippet.locator('.astro-code').hover({ position: { x: 20, y: 20 } });
  await snippet.getByRole('button', { name: 'Run' }).hover();
  host.unreachable = /snippet|finder|engine/;
  await snippet.getByRole('button', { name: 'Run' }).click();
  await expect(snippet).toContainText('What runs the code could not be loaded yet. There is no connection');
  expect(host.answered.join()).not.toContain('snippet-editor');

  const line = snippet.locator('.line', { hasText: 'const luck' });
  await line.click({ position: { x: 560, y: 8 } });
  await expect(snippet).toContainText('The editor could not be loaded yet');
  await reconnect(page, host, /finder|engine|ts\.worker/);
  await snippet.getByText('Esc, then Tab to leave the editor').waitFor();
  await expect(snippet).toContainText('The type checker could not be loaded yet');
  await page.keyboard.insertText('console.log(42);');
  await expect(snippet.locator('.view-lines')).toContainText('random(3);console.log(42);');

  await page.getByRole('button', { name: 'Search' }).click();
  await page.keyboard.type('paxos');
  await expect(page.locator('.search-said')).toContainText('The search could not be loaded yet');
  await reconnect(page, host, /ts\.worker/);
  await page.locator('.search-results a', { hasText: 'Paxos' }).first().waitFor();
  await snippet.getByText('It printed 5 lines').waitFor();

  await page.reload();
  await snippet.locator('.view-lines', { hasText: 'console.log(42)' }).waitFor();
});

test('a kata’s editor, type checker, figure, export and solution come by themselves, and the text stays', async ({
  page,
}) => {
  test.slow();
  using host = await startChangingHost();
  const missing = (what: string): Promise<void> =>
    page.getByText(`${what} could not be loaded yet`).waitFor();
  const choose = async (name: string): Promise<void> => {
    await page.getByText('Your work', { exact: true }).click();
    await page.getByRole('button', { name }).click();
  };
  host.unreachable = /\/tool\./;
  await page.goto(`${host.origin}/katas/lru-cache/`);
  await missing('The interactive part of this page');
  await reconnect(page, host, /set-up/);
  await missing('The editor');
  await expect(page.locator('.printed')).toContainText('class LruCache');
  await reconnect(page, host, /ts\.worker/);
  await missing('The type checker');

  host.unreachable = everything;
  await page.getByRole('button', { name: 'Do without it' }).click();
  await fillEditor(page, "export const mine: number = 'text';\n");
  await page.getByRole('tab', { name: 'Figure' }).click();
  await missing('The figure');
  await choose('Export everything');
  await missing('The export');
  await choose('Our solution');
  await page.getByRole('button', { name: 'Show the solution' }).click();
  await missing('The solution');

  const download = page.waitForEvent('download');
  await reconnect(page, host);
  expect(await readFile(await (await download).path(), 'utf8')).toContain('export const mine');
  for (const part of ['.monaco-diff-editor', '#pane-figure figure', '#editor .squiggly-error'])
    await page.locator(part).first().waitFor();
  await expect(page.getByText('could not be loaded')).toHaveCount(0);
});

test('a figure says that it is missing, and comes by itself into a page that stays as it is', async ({
  page,
}) => {
  using host = await startChangingHost();
  await page.goto(`${host.origin}/lessons/performance/queues/`);
  host.unreachable = /preact|hooks/; // Not the figure's own script, but what that imports.
  await page.locator('.quiz-choice summary').last().click();
  const figure = page.locator('astro-island').last();
  const slider = figure.getByRole('slider').first();
  await slider.scrollIntoViewIfNeeded();
  await slider.fill('1');
  const before = await figure.innerText();
  await expect(page.getByRole('alert')).toContainText('A figure could not be loaded yet');
  await reconnect(page, host);
  await expect.poll(() => figure.innerText()).not.toBe(before);
  await expect(slider).toHaveValue('1');
  await expect(page.getByRole('alert')).toHaveCount(0);
  await expect(page.locator('.quiz-choice[open]')).toHaveCount(1);
});

test('cards come by themselves, though the browser never knew that it was offline', async ({ page }) => {
  using host = await startChangingHost();
  host.unreachable = /index\.json/;
  await page.goto(`${host.origin}/cards/`);
  await page.getByText('The cards cannot be shown').waitFor();
  host.unreachable = undefined;
  await page.getByText('You have no cards yet').waitFor();
});

test('every file that a script fetches before an import is there, and what has to fit it has a hash', async () => {
  const names = await readdir(join(siteFolder, '_astro'));
  const scripts = await Promise.all(names.map((name) => readFile(join(siteFolder, '_astro', name), 'utf8')));
  const lazy = scripts.flatMap((code) => code.match(/(?<=\.fetchThen\([`"])[^`"]+/g) ?? []);
  const imported = scripts.flatMap((code) => [...code.matchAll(staticImports)].map(([, path = '']) => path));
  expect(Math.min(lazy.length, imported.length)).toBeGreaterThan(10);
  expect([...lazy, ...imported].filter((path) => !names.includes(path.slice(2)))).toEqual([]);
  expect(
    scripts.join().match(/\/(sandbox\.html|engine\/\w+\.m?js|lab\/scene\.js|editor\/types\.json)/g),
  ).toBeNull();
});
