import type { Locator, Page } from '@playwright/test';

/** A lesson with one snippet. */
export const lesson = '/lessons/caching/lru/';

/** Clicks behind a line of its snippet, which takes the editor, and types there; gives the editor's lines. */
export async function typeInSnippet(page: Page, text: string): Promise<Locator> {
  await page.locator('runnable-code .line', { hasText: 'const luck' }).click({ position: { x: 560, y: 8 } });
  await page.getByText('Esc, then Tab to leave the editor').waitFor();
  await page.keyboard.insertText(text);
  return page.locator('runnable-code .view-lines');
}

/** Lets the page believe that the reader looks at another tab, or at this one again; a browser under test shows all of them. */
export const lookAway = (page: Page, isAway = true): Promise<unknown> =>
  page.evaluate((hidden) => {
    Object.defineProperty(document, 'hidden', { value: hidden, configurable: true });
    document.dispatchEvent(new Event('visibilitychange', { bubbles: true }));
  }, isAway);

/** Does something after which the page loads itself again, and waits for that. */
export async function untilRenewed(page: Page, act: () => unknown): Promise<void> {
  await Promise.all([page.waitForEvent('load', { timeout: 45_000 }), act()]);
}
