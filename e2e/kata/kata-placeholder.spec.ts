import { expect, test, type Page } from '@playwright/test';
import { fillEditor, openKata } from '../support/kata-page.ts';

/** Holds Monaco back until the function that comes back is called. */
async function holdEditor(page: Page): Promise<() => void> {
  let release = (): void => undefined;
  const released = new Promise<void>((resolve) => (release = resolve));
  await page.context().route('**/editor-types.*.json', async (route) => {
    await released;
    await route.continue();
  });
  return () => release();
}

/** Where the first letter of a line of code stands, in whole px. */
const placeOf = (page: Page, line: string, text: string): Promise<{ x: number; y: number }> =>
  page
    .locator(line)
    .filter({ hasText: text })
    .first()
    .evaluate((element) => {
      const letter = document.createRange();
      const first = document.createTreeWalker(element, NodeFilter.SHOW_TEXT).nextNode() ?? element;
      letter.setStart(first, 0);
      letter.setEnd(first, 1);
      const { x, y } = letter.getBoundingClientRect();
      return { x: Math.round(x), y: Math.round(y) };
    });

for (const width of [1366, 360]) {
  test.describe(`${String(width)} px`, () => {
    test.use({ viewport: { width, height: 640 } });

    test(`code is there before the editor, which takes its place without a jump and with the caret where one clicked${width < 900 ? ' @slow' : ''}`, async ({
      page,
    }) => {
      const release = await holdEditor(page);
      await page.goto('/katas/lru-cache/');
      if (width < 900) await page.getByRole('tab', { name: 'Code' }).click();
      const printed = '.printed [data-printed]:not([hidden]) .line';
      const line = page.locator(printed).filter({ hasText: 'ttlMs?: number' }).first();
      await expect(line).toBeVisible();
      await page.locator('#printed-tool').waitFor({ state: 'detached' });
      const before = await placeOf(page, printed, 'ttlMs?: number');
      const { width: lineWidth } = (await line.boundingBox()) ?? { width: 0 };
      await line.click({ position: { x: lineWidth - 4, y: 8 } });
      release();
      await page.locator('.printed').waitFor({ state: 'detached' });
      const after = await placeOf(page, '.monaco-editor .view-line', 'ttlMs?: number');
      expect(Math.abs(after.x - before.x)).toBeLessThanOrEqual(1);
      expect(Math.abs(after.y - before.y)).toBeLessThanOrEqual(1);
      await page.keyboard.type('// here');
      await expect(page.locator('.monaco-editor .view-line', { hasText: 'ttlMs?:' })).toContainText(
        /ttlMs\?:\snumber;\/\/\shere/,
      );
    });
  });
}

test.describe('without a service worker', () => {
  // After the first visit it would serve the file that this test holds back, and the editor would replace the placeholder.
  test.use({ serviceWorkers: 'block' });

  test('whoever comes back sees their own code printed, and never the starter’s @slow', async ({ page }) => {
    await openKata(page);
    await fillEditor(page, 'export const mine = 1;\n');
    await expect(page.locator('.save-state')).toHaveText('Saved');
    await holdEditor(page);
    await page.reload();
    await expect(page.locator('.printed .line').first()).toHaveText('export const mine = 1;');
    await expect(page.locator('.printed .line').first().locator('span').first()).toHaveText(/^export/);
  });
});
