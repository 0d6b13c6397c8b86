import { expect, test } from '@playwright/test';
import { readLesson } from '../../src/loaders/lessons/lesson-files.ts';
import { parseMdx } from '../../src/loaders/lessons/mdx-tree.ts';
import { readTypeScriptGoals, type TypeScriptGoal } from '../../src/loaders/lessons/typescript-goal.ts';
import { button, run } from '../support/cell.ts';
import { startChangingHost } from '../support/changing-host.ts';
import { skipPrecacheCookie } from '../support/serve.ts';
import { eraseEverything, importFile } from '../support/stored-data.ts';
import { untilCached } from '../support/whole-journey.ts';

const { id, mdx, file } = await readLesson('reliability/failover');
const [goal] = readTypeScriptGoals(parseMdx(mdx, file), file) as [TypeScriptGoal];
const lesson = `/lessons/${id}/`;
const selector = `[data-goal-id=${goal.id}]`;
const row = `li[data-lesson="${id}"]`;

test('a goal is missed and then met, and its tick is listed and exported @main', async ({ page }) => {
  await page.goto(lesson);
  const cell = page.locator(selector);
  await expect(await run(cell)).toHaveText(goal.starter.output);
  await expect(cell).toContainText(/Goal not met yet\.Checked with/);
  await expect(cell.getByText('✓ Met')).toBeHidden();
  await expect(await run(cell, goal.solution.program)).toHaveText(goal.solution.output ?? '');
  await expect(cell).toContainText('✓ Goal met.');

  await page.goto('/lessons/');
  await expect(page.locator(row)).toContainText('✓ goal met');
  await page.goto('/progress/');
  await expect(page.locator('.progress-sum')).toContainText(/1 of \d+ goals met/);
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Export everything' }).click();
  const exported = await (await download).path();
  await eraseEverything(page);
  await expect(page.locator(row)).toBeHidden();
  await importFile(page, exported);
  await expect(page.locator(row)).toContainText('goal met');
});

test('a tick and an answer survive a corrected typo', async ({ page }) => {
  using host = await startChangingHost();
  host.rewrite = (_path, text) => text.replace('data-goal="', 'data-goal="Teh ');
  await page.goto(host.origin + lesson);
  const cell = page.locator(selector);
  await run(cell, `${goal.solution.program} // mine`);
  host.rewrite = (_path, text) => text;
  await page.reload();
  await expect(cell).toHaveAttribute('data-goal', goal.title);
  await expect(cell.getByText('✓ Met')).toBeVisible();
  await expect(cell).toContainText('// mine');
});

test('a syntax error, a missing export and a loop are named, and the text is kept', async ({ page }) => {
  await page.goto(lesson);
  const cell = page.locator(selector);
  await expect(await run(cell, '\nconst = 1;')).toContainText(/not valid TypeScript.*line 2/);
  await run(cell, goal.solution.program.replace('export ', ''));
  await expect(cell.locator('.goal-reason')).toContainText('must export');
  await expect(await run(cell, 'for (;;);')).toContainText('infinite loop');
  await page.reload();
  await expect(cell).toContainText('for (;;);');
  await expect(cell.getByText('✓ Met')).toBeHidden();
  await button(cell, 'Reset to the original').click();
  await expect(cell.getByRole('log')).toHaveText(goal.starter.output);
});

test('the verdict and the caret are both in view in a cell that is taller than the window', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 600 });
  await page.goto(lesson);
  const cell = page.locator(selector);
  const line = cell.locator('.line', { hasText: 'write this' });
  await line.evaluate((element) => element.scrollIntoView({ block: 'end', behavior: 'instant' }));
  await line.click();
  await expect(cell).toContainText('to leave the editor');
  await page.keyboard.press('Control+Enter');
  await expect(cell.locator('.goal-verdict')).toBeInViewport();
  const caret = await cell.locator('.cursor').boundingBox();
  const bar = await cell.locator('.runnable-bar').boundingBox();
  expect(caret?.y).toBeGreaterThan(0);
  expect(caret?.y).toBeLessThan(bar?.y ?? 0);
});

test('a goal is judged offline', async ({ page, context }) => {
  await context.clearCookies({ name: skipPrecacheCookie });
  await page.goto(lesson);
  await untilCached(page, lesson);
  await context.setOffline(true);
  await page.reload();
  await run(page.locator(selector));
  await expect(page.locator('.goal-reason')).toContainText('Checked with');
});

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false });

  test('the hint, the solution and its output can be read', async ({ page }) => {
    await page.goto(lesson);
    await page.getByText('Show a hint').click();
    await expect(page.locator('.goal-hint')).toBeVisible();
    await page.getByText('Show a solution').click();
    await expect(page.locator('.goal-help pre')).toHaveText([goal.solution.text, goal.solution.output ?? '']);
  });
});
