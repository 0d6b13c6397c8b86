import { expect, test, type Page } from '@playwright/test';
import { startChangingHost } from '../support/changing-host.ts';
import { fillEditor, submit } from '../support/kata-page.ts';
import { lesson, untilRenewed } from '../support/lesson-page.ts';

// A tab that was opened before a deployment, and has no service worker to keep its files.
test.use({ serviceWorkers: 'block' });

const kata = '/katas/lru-cache/';
const mine = "export const mine: number = 'text';\n";

test('a figure that is gone from the host comes with a new page, where the reader is', async ({ page }) => {
  using host = await startChangingHost();
  await page.goto(`${host.origin}/lessons/performance/queues/`);
  await page
    .locator('.quiz-choice summary')
    .last()
    .evaluate((summary: HTMLElement) => summary.click());
  host.deploy();
  const figure = page.locator('astro-island').last();
  await untilRenewed(page, () => figure.getByRole('slider').first().scrollIntoViewIfNeeded());
  await expect(page.locator('html')).toHaveAttribute('data-new');
  await expect(figure).not.toHaveAttribute('ssr');
  await expect(figure.getByRole('slider').first()).toBeInViewport();
  await expect(page.locator('.quiz-choice[open]')).toHaveCount(1);
});

test('a type checker that is gone comes once the learner has left the editor; text, caret and undo stay', async ({
  page,
}) => {
  test.slow();
  using host = await startChangingHost();
  host.unreachable = /ts\.worker/;
  await page.goto(host.origin + kata);
  await page.getByText('The type checker could not be loaded yet').waitFor();
  await page.getByRole('button', { name: 'Do without it' }).click();
  await fillEditor(page, mine);
  await page.keyboard.press('End');
  host.deploy();
  host.unreachable = undefined;
  await expect(page.locator('.page-trouble')).toContainText('when you have finished', { timeout: 30_000 });

  await untilRenewed(page, () => page.getByRole('heading', { level: 1 }).click());
  await page.locator('#editor .squiggly-error').first().waitFor();
  await page.locator('.monaco-editor textarea, .monaco-editor .native-edit-context').first().focus();
  await page.keyboard.insertText('//here');
  await expect(page.locator('#editor .view-lines')).toContainText("'text';//here");
  for (let step = 0; step < 3; step += 1) await page.keyboard.press('ControlOrMeta+Z');
  await expect(page.locator('#editor .view-lines')).toContainText('LruCache');
});

async function askForSolution(page: Page): Promise<void> {
  await page.getByText('Your work', { exact: true }).click();
  await page.getByRole('button', { name: 'Our solution' }).click();
  await page.getByRole('button', { name: 'Show the solution' }).click();
}

test('a kata is graded as before, and never shows the solution of another version beside its own brief', async ({
  page,
}) => {
  test.slow();
  using host = await startChangingHost();
  await page.goto(host.origin + kata);
  await page.getByRole('button', { name: 'Do without it' }).click();
  await fillEditor(page, mine);
  await page.locator('#editor .squiggly-error').first().waitFor();
  host.deploy();
  await submit(page);
  await expect(page.locator('.verdict')).toContainText('0 of 5 stages');

  await untilRenewed(page, () => askForSolution(page));
  await expect(page.locator('html')).toHaveAttribute('data-new');
  await expect(page.getByRole('dialog').locator('.monaco-diff-editor')).toContainText('mine', {
    timeout: 30_000,
  });
});

test('a kata that has not got its grader yet takes a new page for it', async ({ page }) => {
  test.slow();
  using host = await startChangingHost();
  host.unreachable = /sandbox/;
  await page.goto(host.origin + kata);
  await page.getByRole('button', { name: 'Do without it' }).click();
  await page.locator('#editor .view-line').first().waitFor();
  await submit(page);
  host.deploy();
  host.unreachable = undefined;
  await untilRenewed(page, () => page.getByRole('button', { name: 'Submit' }).click());
  await page.locator('#editor .view-line').first().waitFor({ state: 'attached' });
  await page.getByRole('button', { name: 'Submit' }).click();
  await expect(page.locator('.verdict')).toContainText('0 of 5 stages', { timeout: 30_000 });
});

test('cards that were reworded after their index was fetched are asked in their new words', async ({
  page,
}) => {
  using host = await startChangingHost();
  await page.goto(`${host.origin}/cards/`);
  await page.getByText('You have no cards yet').waitFor();
  host.rewrite = (path, text) =>
    path.endsWith('.json') ? text.replaceAll(/"(caching\/lru[^"]+)"/g, '"$1-new"') : text;
  const other = await page.context().newPage();
  await other.goto(host.origin + lesson);
  await other.getByRole('button', { name: 'Mark as read' }).click();
  await page.evaluate(() => document.dispatchEvent(new Event('visibilitychange')));
  await expect(page.getByText('5 cards left today.')).toBeVisible();
});
