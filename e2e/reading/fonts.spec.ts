import { statSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, type Page } from '@playwright/test';
import { editorKeys, openKata } from '../support/kata-page.ts';
import { siteFolder } from '../support/serve.ts';

const mostBytes = 90_000;

/** The fonts that the page has fetched are within the budget, and `needed` is one of them. */
async function expectFewFonts(page: Page, needed: string): Promise<void> {
  const fonts = async (): Promise<string[]> => {
    await page.evaluate(() => document.fonts.ready);
    const urls = await page.evaluate(() => performance.getEntriesByType('resource').map(({ name }) => name));
    return [...new Set(urls)].filter((url) => /\.(woff2|ttf)$/.test(url)).map((url) => new URL(url).pathname);
  };
  await expect.poll(fonts).toContainEqual(expect.stringContaining(needed));
  const paths = await fonts();
  const bytes = paths.reduce((sum, path) => sum + statSync(join(siteFolder, path)).size, 0);
  expect(bytes, paths.join('\n')).toBeLessThanOrEqual(mostBytes);
}

test('a lesson with formulas has 90 kB of fonts at most', async ({ page }) => {
  await page.goto('/lessons/concurrency/pools/');
  await expectFewFonts(page, 'formula-italic');
});

test('so has a kata, with the icons of its editor’s suggestions and search @slow', async ({ page }) => {
  await openKata(page);
  await page.locator('.monaco-editor .view-line').first().click();
  await page.keyboard.press(`ControlOrMeta+${editorKeys.endKey}`);
  await page.keyboard.type('Math.');
  await page.locator('.suggest-widget .suggest-icon').first().waitFor();
  await page.keyboard.press('ControlOrMeta+F');
  await page.locator('.find-widget .codicon-regex').waitFor();
  await expectFewFonts(page, 'editor-icons');
});
