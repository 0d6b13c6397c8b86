import { expect, test, type Page } from '@playwright/test';
import { fillEditor, openKata } from '../support/pages/kata-page.ts';

test.use({ viewport: { width: 1366, height: 768 } });

const dividerOf = async (page: Page): Promise<number> =>
  Math.round((await page.getByRole('separator', { name: 'Width of the left column' }).boundingBox())?.x ?? 0);

/** The size in px of the smallest code that is shown. */
const smallestCode = (page: Page): Promise<number> =>
  page
    .locator('.kata :is(code, pre, .view-lines):visible')
    .evaluateAll((all) => Math.min(...all.map((code) => parseFloat(getComputedStyle(code).fontSize))));

for (const slug of ['percentiles', 'lru-cache', 'hash-ring', 'raft-election', 'ot-editor', 'url-shortener']) {
  test(`a first visit to ${slug} shows the problem and the first task`, async ({ page }) => {
    await openKata(page, slug);
    const stage = page.locator('.brief-stage').first();
    await expect(page.locator('#pane-brief > .prose > p').first()).toBeInViewport({ ratio: 0.999 });
    await expect(stage.locator('> p').first()).toBeInViewport({ ratio: 0.999 });
    await expect(stage.locator('summary').getByText('Hint 1', { exact: true })).toBeVisible();
    expect(await smallestCode(page)).toBeGreaterThanOrEqual(14);
  });
}

test('no tab moves the divider, and 80 columns fit the editor', async ({ page }) => {
  // Every visit to release 1.6.0 stored this.
  await page.addInitScript(() => localStorage.setItem('lockstep@/:brief-share', '40'));
  await openKata(page, 'url-shortener');
  await fillEditor(page, `// ${'word '.repeat(15)}80`);
  for (const tab of await page.getByRole('tablist', { name: 'Panes' }).getByRole('tab').all()) {
    await tab.click();
    expect(await dividerOf(page)).toBe(620);
    await expect(page.locator('#editor .view-line')).toHaveCount(1);
  }
  await page.getByRole('button', { name: 'Run', exact: true }).click();
  await page.locator('.verdict .outcome').waitFor();
  expect(await smallestCode(page)).toBeGreaterThanOrEqual(14);

  await page.setViewportSize({ width: 1920, height: 900 });
  await expect.poll(() => dividerOf(page)).toBe(1152);
  await page.getByRole('tab', { name: 'Brief' }).click();
  expect(await dividerOf(page)).toBe(1152);
});

for (const width of [1366, 360]) {
  test(`at ${width} px, the second link skips to the editor`, async ({ page }) => {
    await page.setViewportSize({ width, height: 768 });
    await page.goto('/katas/lru-cache/');
    await page.locator('.monaco-editor').first().waitFor({ state: 'attached' });
    await page.locator('.printed').waitFor({ state: 'detached' });
    for (const key of ['Tab', 'Tab', 'Enter']) await page.keyboard.press(key);
    await expect(page.locator('#editor .monaco-editor :focus')).toHaveCount(1);
  });
}

test('the notice about WebContainers is shown once, and the menu keeps naming the provider', async ({
  page,
}) => {
  await openKata(page);
  await expect(page.locator('.container-note')).toBeVisible();
  await page.waitForFunction(() => localStorage.getItem('lockstep@/:container-note'));
  await openKata(page, 'hash-ring');
  await expect(page.locator('.container-note')).toHaveCount(0);
  await page.getByText('Your work and settings').click();
  await expect(page.getByText('WebContainers are loaded from StackBlitz')).toBeVisible();
});

test('the figure shows an error in the code without scrolling', async ({ page }) => {
  await openKata(page, 'raft-election');
  await page.getByRole('tab', { name: 'Figure' }).click();
  await page.locator('#pane-figure svg').first().waitFor();
  await fillEditor(page, 'export class RaftNode {');
  await expect(page.locator('#pane-figure .failure-message')).toBeInViewport({ ratio: 0.999 });
});

/**
 * The names of the controls in the window. The editor itself is not one. Links to the same address count once: a brief
 * repeats the heading's link to its lesson, because it is also the README of a downloaded folder.
 */
const visibleControls = (page: Page): Promise<string[]> =>
  page.locator('a[href], button, summary, select, input, [role=separator]').evaluateAll((all) => {
    const shown = all.filter((control) => {
      const [{ x, y, width, height } = new DOMRect()] = control.getClientRects();
      const isHit = control.contains(document.elementFromPoint(x + width / 2, y + height / 2));
      return isHit && control.checkVisibility({ opacityProperty: true });
    });
    const distinct = new Map(shown.map((control) => [control.getAttribute('href') ?? control, control]));
    return [...distinct.values()].map((control) => control.ariaLabel ?? control.textContent.trim());
  });

for (const slug of [
  'lru-cache',
  'hash-ring',
  'raft-election',
  'url-shortener',
  'ot-editor',
  'raft-log',
  'kv-store',
]) {
  test(`the first screen of ${slug} has at most 18 controls`, async ({ page }) => {
    await page.setViewportSize({ width: 1280, height: 800 });
    await openKata(page, slug);
    const controls = await visibleControls(page);
    expect(controls).toContain('Submit');
    expect(controls.length, controls.join(', ')).toBeLessThanOrEqual(18);
  });
}
