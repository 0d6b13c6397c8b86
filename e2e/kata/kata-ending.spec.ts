import { expect, test, type Page } from '@playwright/test';
import { katasDir, loadKata } from '../../src/loaders/katas/katas.ts';
import { fillEditor, openKata, submit } from '../support/kata-page.ts';

const { solution, impostors } = await loadKata(`${katasDir}/lru-cache`);
const right = solution['lru-cache.ts'] ?? '';
const fifo = impostors.find(({ name }) => name === 'fifo')?.files['lru-cache.ts'] ?? '';

const menu = async (page: Page, entry: string): Promise<void> => {
  await page.locator('.menu > summary').click();
  await page.getByRole('button', { name: entry }).click();
};

test('a failure has its hints beside it, and the solution is shown to those who say that they want it', async ({
  page,
}) => {
  await openKata(page);
  await fillEditor(page, fifo);
  await submit(page);
  const help = page.locator('.stage-help').first();
  await help.getByRole('button', { name: 'Show a hint' }).click();
  await expect(help).toContainText('You need the order of use beside the values');
  await expect(page.locator('details[data-hint=evict]').first()).toHaveAttribute('open');

  await menu(page, 'Our solution…');
  const dialog = page.getByRole('dialog', { name: 'Our solution' });
  await expect(dialog).toContainText('You have passed 1 of 5 stages');
  await expect(dialog.locator('.monaco-diff-editor')).toHaveCount(0);
  await dialog.getByRole('button', { name: 'Show the solution' }).click();
  await expect(dialog).toContainText('Every entry hangs in two lists');
  await expect(dialog.locator('.line-insert').first()).toBeVisible();
});

test('a kata that is solved says what was built, compares it, and leads on; the history knows what each attempt passed @slow', async ({
  page,
}) => {
  await openKata(page);
  await fillEditor(page, fifo);
  await submit(page);
  await fillEditor(page, right.replace('get size()', '// mine\n  get size()'));
  await submit(page);
  const ending = page.getByRole('region', { name: 'What next' });
  await expect(ending).toContainText('You have built a cache');
  await expect(ending.getByRole('link')).toHaveCount(2);
  await ending.getByRole('button', { name: 'Compare with our solution' }).click();
  const dialog = page.getByRole('dialog', { name: 'Our solution' });
  await expect(dialog.locator('.monaco-diff-editor')).toContainText(/\/\/\smine/);
  await page.keyboard.press('Escape');

  await menu(page, 'History…');
  const copies = page.getByRole('dialog', { name: 'History' }).locator('.copies > li');
  await expect(copies.nth(0)).toContainText('submitted, 5 of 5 stages passed');
  await expect(copies.nth(1)).toContainText('submitted, 1 of 5 stages passed');
  await copies.nth(1).locator('summary').click();
  await expect(copies.nth(1).locator('.line-insert, .line-delete').first()).toBeVisible();
});
