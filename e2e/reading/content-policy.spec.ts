import { expect, test, type Page } from '@playwright/test';
import { openKata } from '../support/kata-page.ts';

/** Kept by the page: what its policy has refused so far, and what a script that it does not know has left. */
interface Seen {
  refused: string[];
  stolen?: boolean;
}
const refused = (page: Page) => page.evaluate(() => (globalThis as unknown as Seen).refused);

test.beforeEach(({ page }) =>
  page.addInitScript(() => {
    const seen: Seen = Object.assign(globalThis, { refused: [] });
    addEventListener('securitypolicyviolation', ({ violatedDirective, blockedURI, sourceFile }) => {
      seen.refused.push([violatedDirective, blockedURI, sourceFile].join(' '));
    });
  }),
);

test('a page does all that it does within its policy', async ({ page }) => {
  await openKata(page, 'lru-cache');
  await page.getByRole('button', { name: 'Submit' }).click();
  await expect(page.locator('.verdict')).toContainText('stage');
  expect(await refused(page)).toEqual([]);
  for (const address of ['/', '/lab/url-shortener/', '/lessons/caching/lru/', '/cards/', '/progress/']) {
    await page.goto(address, { waitUntil: 'load' });
    expect(await refused(page)).toEqual([]);
  }
});

test('a script that the page was not built with does not run', async ({ page }) => {
  await page.goto('/lessons/caching/lru/');
  await page.evaluate(() => {
    const script = document.createElement('script');
    script.textContent = 'globalThis.stolen = true';
    document.body.append(script);
  });
  await expect.poll(() => refused(page)).toEqual([expect.stringMatching(/^script-src-elem inline/)]);
  expect(await page.evaluate(() => (globalThis as unknown as Seen).stolen)).toBe(undefined);
});
