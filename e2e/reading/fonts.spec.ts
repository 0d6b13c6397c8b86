import { statSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, type Page } from '@playwright/test';
import { editorKeys, openKata } from '../support/pages/kata-page.ts';
import { siteFolder } from '../support/serve.ts';

const maxFontBytes = 90_000;

/** The browser's own list of resources ends at 250, which saving a kata for offline use exceeds. */
function recordFonts(page: Page): Set<string> {
  const paths = new Set<string>();
  page.on('request', (request) => {
    if (request.resourceType() === 'font') paths.add(new URL(request.url()).pathname);
  });
  return paths;
}

/** The fonts that the page has requested are within the budget, and `needed` is one of them. */
async function expectFontsWithinBudget(page: Page, fonts: Set<string>, needed: string): Promise<void> {
  await expect.poll(() => [...fonts]).toContainEqual(expect.stringContaining(needed));
  await page.evaluate(() => document.fonts.ready);
  const paths = [...fonts];
  const bytes = paths.reduce((sum, path) => sum + statSync(join(siteFolder, path)).size, 0);
  expect(bytes, paths.join('\n')).toBeLessThanOrEqual(maxFontBytes);
}

test('a lesson with formulas loads at most 90 kB of fonts', async ({ page }) => {
  const fonts = recordFonts(page);
  await page.goto('/lessons/concurrency/pools/');
  await expectFontsWithinBudget(page, fonts, 'formula-italic');
});

test('a kata loads at most 90 kB of fonts, including the editor’s icons', async ({ page }) => {
  const fonts = recordFonts(page);
  await openKata(page);
  await page.locator('.monaco-editor').first().click();
  await page.keyboard.press(`ControlOrMeta+${editorKeys.endKey}`);
  await page.keyboard.type('Math.');
  await page.locator('.suggest-widget .suggest-icon').first().waitFor();
  await page.keyboard.press('ControlOrMeta+F');
  await page.locator('.find-widget .codicon-regex').waitFor();
  await expectFontsWithinBudget(page, fonts, 'editor-icons');
});
