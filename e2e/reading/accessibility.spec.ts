import AxeBuilder from '@axe-core/playwright';
import { expect, test } from '@playwright/test';
import type { Page } from '@playwright/test';

const rules = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice'];

async function violations(page: Page): Promise<string[]> {
  const found = await new AxeBuilder({ page }).withTags(rules).analyze();
  return found.violations.map(({ id, nodes }) => `${id}: ${nodes[0]?.html ?? ''}`);
}

for (const [colorScheme, width] of [
  ['light', 360],
  ['dark', 1280],
] as const) {
  test.describe(`${colorScheme}, ${String(width)} px`, () => {
    test.use({ colorScheme, viewport: { width, height: 800 } });

    for (const path of [
      '/',
      '/lessons/',
      '/lessons/caching/lru/',
      '/lessons/performance/queues/',
      '/lessons/consensus/raft-election/',
      '/lessons/front/layers-4-and-7/',
      '/katas/',
      '/lab/url-shortener/',
      '/lab/sheet/',
      '/cards/',
      '/progress/',
      '/glossary/',
      '/guide/',
      '/guide/publishing/',
      '/no-such-page',
    ]) {
      test(`axe finds nothing on ${path}`, async ({ page }) => {
        await page.goto(path);
        expect(await violations(page)).toEqual([]);
        expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(width);
      });
    }

    test('axe finds nothing in the search’s results', async ({ page }) => {
      await page.goto('/');
      await page.keyboard.press('/');
      await page.keyboard.type('cache');
      await page.locator('.search-results a').first().waitFor();
      expect(await violations(page)).toEqual([]);
    });

    test('axe finds nothing on a kata with a verdict', async ({ page }) => {
      await page.goto('/katas/lru-cache/');
      if (width < 900) await page.getByRole('tab', { name: 'Code' }).click();
      await page.locator('.monaco-editor .view-line').first().waitFor();
      await page.keyboard.press('ControlOrMeta+Shift+Enter');
      if (width < 900) await page.getByRole('tab', { name: 'Results' }).click();
      await expect(page.locator('.verdict .outcome')).toBeVisible({ timeout: 30_000 });
      expect(await violations(page)).toEqual([]);
    });
  });
}

test('in high contrast a figure keeps the colours that the browser would take away', async ({ page }) => {
  await page.goto('/lessons/performance/queues/');
  const colours = (): Promise<string[]> =>
    page
      .locator('figure *')
      .evaluateAll((parts) => parts.map((part) => getComputedStyle(part).backgroundColor));
  const blue = 'rgb(0, 114, 178)';
  expect(await colours()).toContain(blue);
  await page.emulateMedia({ forcedColors: 'active' });
  expect(await colours()).toContain(blue);
});

test.describe('at 320 px without JavaScript', () => {
  test.use({ javaScriptEnabled: false, viewport: { width: 320, height: 600 } });

  test('the table of a design scrolls by itself, and not the page', async ({ page }) => {
    await page.goto('/lab/money/');
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(320);
  });
});
