import { expect, test, type Locator, type Page } from '@playwright/test';
import { openKata, submit } from '../support/kata-page.ts';

/** Presses a button, and gives what is on the clipboard then, as another tab would paste it. */
async function copied(page: Page, button: Locator, said: Locator = button): Promise<string> {
  await button.press('Enter');
  await expect(said).toContainText(/copied/i);
  const other = await page.context().newPage();
  await other.goto('/offline/');
  const text = await other.evaluate(() => navigator.clipboard.readText());
  await other.close();
  return text;
}

for (const isSecure of [true, false]) {
  test.describe(isSecure ? 'over https' : 'over plain http, where a page has no clipboard', () => {
    test.beforeEach(async ({ page, context }) => {
      await context.grantPermissions(['clipboard-read', 'clipboard-write']);
      if (!isSecure) await page.addInitScript(() => Reflect.deleteProperty(Navigator.prototype, 'clipboard'));
    });

    test('the code of a brief and a failure are copied whole @slow', async ({ page }) => {
      await openKata(page);
      const block = page.locator('#pane-brief pre.astro-code').first();
      const lines = await block.locator('.line').allTextContents();
      expect(await copied(page, block.getByRole('button'))).toBe(lines.join('\n'));

      await submit(page);
      const failure = page.locator('.failure').first();
      const text = await copied(page, failure.getByRole('button', { name: 'the message' }));
      expect(text.replaceAll('`', '')).toContain(await failure.locator('.failure-message').innerText());
    });

    test('a design, the link to it and a trace in words are copied @slow', async ({ page }) => {
      await page.goto('/lab/sheet/');
      await page.locator('astro-island:not([ssr])').waitFor();
      const design = page.locator('.lab-text');
      await design.locator('summary').click();
      expect(await copied(page, design.getByRole('button', { name: 'Copy' }), design)).toBe(
        await design.getByRole('textbox').inputValue(),
      );
      const link = page.getByRole('link', { name: 'Link to this state' });
      expect(await copied(page, link, page.locator('.widget-end'))).toBe(page.url());

      await page.goto('/lessons/consensus/raft-election/');
      const trace = page.locator('.tl-told').first();
      await trace.scrollIntoViewIfNeeded();
      await page.locator('astro-island:not([ssr]) .tl-told').first().waitFor();
      await trace.locator('summary').click();
      const text = await copied(page, trace.getByRole('button'));
      expect(text).not.toBe('');
      expect(await trace.locator('pre').textContent()).toContain(text);
    });
  });
}
