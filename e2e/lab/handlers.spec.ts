import { expect, test, type Locator, type Page } from '@playwright/test';
import { emptyResults } from '../../src/browser/storage/records.ts';
import { loadChallenge } from '../../src/loaders/challenges/challenges.ts';
import { axeViolations } from '../support/axe.ts';
import { openDesignFile, submitButton, verdictTitle } from '../support/challenge-page.ts';
import { component, connection, drag, openEditor, paletteItem } from '../support/design-editor.ts';
import { putRecords } from '../support/stored-data.ts';

const { challenge, impostors } = await loadChallenge('pastebin');
const stages = challenge.handlers?.stages ?? [];

/** Replaces the line of the code that has this text, as a learner would. */
async function retype(page: Page, text: string, line: string): Promise<void> {
  await page.locator('.view-line', { hasText: text }).first().click();
  await page.keyboard.press('ControlOrMeta+Shift+K');
  await page.keyboard.press('ControlOrMeta+Shift+Enter');
  await page.keyboard.insertText(line);
}

const topOf = async (target: Locator): Promise<number | undefined> => (await target.boundingBox())?.y;

test('the first stage of Pastebin is solved from the empty canvas, and survives a loop and a reload', async ({
  page,
}) => {
  const code = page.getByRole('region', { name: 'Code' });
  const result = page.getByRole('region', { name: 'Result' });
  const verdict = page.getByRole('tabpanel', { name: 'Verdict' });
  await openEditor(page, '/challenges/pastebin/');
  await submitButton(page).waitFor();
  await paletteItem(page, 'Service').click();
  await paletteItem(page, 'Database').click();
  await expect(connection(page, 'Service', 'Database')).toBeAttached();
  await page.getByLabel('New table').click();
  await page.keyboard.type('pastes\n');
  await expect(page.getByLabel('New column')).toBeFocused();
  await page.keyboard.type('text\nexpiresAt\n');
  await expect(component(page, 'Database')).toContainText('db.pastes (id)');

  await retype(page, 'Store the paste', 'await db.pastes.insert({ id, text, expiresAt });');
  await expect(code.getByRole('status')).toContainText("Type 'number' is not assignable to type 'string'");
  await page.getByLabel('Type of expiresAt').selectOption('number');
  await expect(code.getByRole('status')).toBeEmpty();
  // The latest change was to the table, so Undo leaves the code alone.
  await page.getByRole('button', { name: 'Undo' }).click();
  await expect(code.getByRole('status')).toContainText("Type 'number' is not assignable");
  await page.getByRole('button', { name: 'Redo' }).click();

  await submitButton(page).click();
  await expect(verdictTitle(page)).toHaveText('Stage 1 is not passed yet');
  const story = page.getByRole('tabpanel', { name: 'Story' });
  const steps = story.getByRole('listbox', { name: 'What happened' });
  const currentStep = steps.getByRole('option', { selected: true });
  await expect(story.getByRole('heading')).toBeFocused();
  await expect(story.getByText('Broken invariant')).toBeInViewport();
  await expect(steps).toContainText(/db\.pastes\.insert.*view\(.*null/);
  await expect(currentStep).toContainText('decisive');
  await expect(currentStep).toBeInViewport({ ratio: 0.99 });
  expect(await axeViolations(page)).toEqual([]);

  // Stepping shows the step's line, takes no focus and blames no line.
  await steps.press('Home');
  await expect(code.locator('.step-line')).toHaveCount(0);
  await steps.press('ArrowDown');
  await expect(currentStep).toContainText('db.pastes.insert');
  await expect
    .poll(() => topOf(code.locator('.step-line')))
    .toBe(await topOf(code.locator('.view-line', { hasText: 'db.pastes.insert' })));
  await expect(steps).toBeFocused();
  await expect(code).not.toContainText('at fault');

  // The settings leave the verdict whole.
  await story.getByRole('button', { name: 'Show the diagram' }).click();
  await expect(result).toContainText('An invariant is broken.');
  const wholeVerdict = await verdict.boundingBox();
  await component(page, 'Database').click();
  await expect(page.getByLabel('New table')).toBeVisible();
  expect(await verdict.boundingBox()).toEqual(wholeVerdict);
  await verdict.getByRole('button', { name: 'Show the story' }).first().click();
  await steps.getByRole('option', { name: 'db.pastes.insert' }).first().click();
  await story.getByRole('button', { name: /^Edit line/ }).click();
  await expect(code.getByRole('textbox')).toBeFocused();

  await retype(page, 'Find the paste', 'while (true);');
  await expect(result).toContainText('look for an endless loop');
  await retype(page, 'while (true)', 'const paste = await db.pastes.get({ id });');
  await retype(page, 'return null', 'return paste && paste.expiresAt > Date.now() ? paste.text : null;');
  await submitButton(page).press('Enter');
  await expect(verdictTitle(page)).toHaveText(`Stage 1 of ${String(stages.length)} passed`);

  await page.reload();
  await expect(component(page, 'Database')).toContainText('db.pastes (id)');
  await expect(code).toContainText('paste.expiresAt');
  await expect(page.locator('#de-panel-brief .stages [open]')).toContainText('Scale it');
  // The brief follows a stage that fails again.
  await retype(page, 'return paste', 'return null;');
  await submitButton(page).click();
  await expect(verdictTitle(page)).toHaveText('Stage 1 is not passed yet');
  await expect(page.locator('#de-panel-brief .stages [open]')).toContainText('Make it correct');
  await page.goto('/progress/');
  await expect(page.locator('[data-challenge="challenges/pastebin"]')).not.toContainText('solved');
});

test('the panes can be resized and are remembered, and a new stage does not take away a mark', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await page.goto('/challenges/');
  const passed = [...stages.slice(0, -1).map(({ id }) => `stage:${id}`), 'solved'];
  await putRecords(page, { results: { ...emptyResults('challenges/pastebin'), passed } });
  await openEditor(page, '/challenges/pastebin/');
  await expect(page.locator('.challenge-marks')).toHaveText(
    `solved · stage ${String(stages.length)} not passed yet`,
  );
  await expect(page.locator('.stages [open]')).toContainText(stages.at(-1)?.title ?? 'the last stage');

  const code = page.getByRole('region', { name: 'Code' });
  const codeWidth = async (): Promise<number> => (await code.boundingBox())?.width ?? 0;
  const initialWidth = await codeWidth();
  expect((await code.boundingBox())?.height).toBeGreaterThan(580);
  await drag(page.getByRole('separator', { name: 'Left edge of the code' }), { x: 273, y: 400 });
  await page.getByRole('separator', { name: 'Left edge of the side panel' }).press('ArrowLeft');
  // From 27 % to 20 % of the window, and from 74 % to 72 %.
  const widened = initialWidth + 0.05 * 1366;
  await expect.poll(codeWidth).toBeCloseTo(widened, -1);
  await page.reload();
  await expect.poll(codeWidth).toBeCloseTo(widened, -1);
});

test('the search shows the fault behind a swallowed error, and counts its histories after the repair', async ({
  page,
}) => {
  const { parts, handlers } = impostors.find(({ name }) => name === 'swallowed-write') ?? {};
  await page.setViewportSize({ width: 1366, height: 768 });
  await openEditor(page, '/challenges/pastebin/');
  await openDesignFile(page, JSON.stringify({ parts, handlers }));
  await submitButton(page).click();
  const story = page.getByRole('tabpanel', { name: 'Story' });
  const currentStep = story.getByRole('option', { selected: true });
  await expect(currentStep).toContainText(/objects\.put.*fails, and has no effect/, { timeout: 90_000 });
  await expect(currentStep).toBeInViewport({ ratio: 0.99 });

  await retype(page, 'console.error', 'await objects.put(id, text);');
  await submitButton(page).click();
  await expect(verdictTitle(page)).toHaveText('Solved', { timeout: 90_000 });
  const summary = page.getByText(/No invariant was broken in \d+ histories of \d+ stories/).first();
  await expect(summary).toBeVisible();
  await page.reload();
  await submitButton(page).waitFor();
  await page.getByRole('tab', { name: 'Verdict' }).click();
  await expect(summary).toBeVisible();
});
