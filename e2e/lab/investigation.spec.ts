import { readFile } from 'node:fs/promises';
import { expect, test, type Page } from '@playwright/test';
import { investigatedScenario } from '../../src/lab/challenge/investigation.ts';
import { loadChallenge, loadChallenges } from '../../src/loaders/challenges/challenges.ts';
import { axeViolations } from '../support/axe.ts';
import { designStatus, openDesignFile, submitButton, verdictTitle } from '../support/challenge-page.ts';
import { showTab } from '../support/design-editor.ts';

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const outcome = (page: Page) => page.locator('.investigation-outcome');

async function chooseFromMenu(page: Page, name: string): Promise<void> {
  await page.locator('.de-tools summary').click();
  await button(page, name).click();
}

async function predict(page: Page, fault: string, invariant: string): Promise<void> {
  await page.getByRole('radio', { name: fault }).check();
  await page.getByRole('radio', { name: invariant }).check();
  await expect(button(page, 'Run it with this fault')).toBeInViewport({ ratio: 0.99 });
  await button(page, 'Run it with this fault').click();
}

test('a newcomer on a phone breaks a pull request without typing, and the answer is kept', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 780 });
  await page.goto('/');
  await page.getByRole('link', { name: 'break a pull request' }).click();
  await page.getByRole('listbox').getByRole('option', { name: 'db.names.put' }).click();
  await expect(page.locator('.pull-request .is-current')).toContainText('db.names.put');
  expect(await axeViolations(page)).toEqual([]);
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);

  await predict(page, 'fails without an effect', 'No two users');
  await expect(outcome(page)).toContainText('The code survives this fault');
  await button(page, 'Try again').click();
  await expect(page.getByLabel('Which call?')).toBeFocused();
  await predict(page, 'is held up', 'is refused');
  await expect(outcome(page)).toContainText('not the one that you predicted');
  await expect(button(page, 'Go to the editor')).toBeHidden();
  await button(page, 'Try again').click();
  await predict(page, 'is held up', 'No two users');
  await expect(outcome(page)).toContainText('Ben and Ada were both told');
  await expect(outcome(page)).toBeInViewport();

  await button(page, 'Now fix it').click();
  await expect(page.getByRole('region', { name: 'Code' })).toContainText('db.names.put');
  await expect(page.locator('.de-palette')).toHaveCount(0);
  await expect(page.locator('.de-summary')).toHaveText('');
  await submitButton(page).click();
  await expect(verdictTitle(page)).toHaveText('Not solved');
  await page.reload();
  await chooseFromMenu(page, 'Start over');
  await chooseFromMenu(page, 'Back to the review');
  await expect(page.locator('.pull-request')).toBeVisible();
  await button(page, 'Go to the editor').click();
  await showTab(page, 'Brief');
  await expect(page.getByRole('heading', { name: 'Invariants' })).toBeAttached();

  const { references } = await loadChallenge('claim-a-username');
  await openDesignFile(page, JSON.stringify(references[0]));
  await expect(page.locator('.challenge-verdict')).toContainText('You have changed the design');
  await submitButton(page).click();
  await expect(verdictTitle(page)).toHaveText('Solved');
  await expect(page.getByRole('heading', { name: 'What was wrong' })).toBeVisible();
  const [file] = await Promise.all([
    page.waitForEvent('download'),
    chooseFromMenu(page, 'Download the design'),
  ]);
  const { answer } = JSON.parse(await readFile(await file.path(), 'utf8'));
  expect(answer).toEqual({ call: 1, fault: 'pause', invariant: 'one-owner' });

  await page.getByRole('link', { name: 'Next challenge' }).click();
  await expect(page.getByRole('heading', { name: 'Break it' })).toBeVisible();
});

test('an incident hides its cause until the diagnosis, which opens the editor in every tab', async ({
  page,
  context,
}) => {
  const loaded = (await loadChallenges()).find(({ challenge }) => challenge.investigation === 'incident');
  const scenario = loaded && investigatedScenario(loaded.scenarios);
  if (!loaded || !scenario?.incident) throw new Error('The course has no incident.');
  const { component, cause, causes, postmortem } = scenario.incident;
  const diagnose = async (...values: string[]): Promise<void> => {
    await page.locator(`[name=component][value="${values[0]}"]`).check();
    await page.locator(`[name=cause][value="${values[1]}"]`).check();
    await button(page, 'Check the diagnosis').press('Enter');
  };
  await page.goto('/challenges/');
  await page.getByRole('link', { name: loaded.challenge.title }).click();
  await expect(page.getByRole('heading', { name: 'Traces' })).toBeVisible();
  await expect(page.getByRole('list', { name: /Faults|Events/ })).toHaveCount(0);
  await expect(page.locator('.investigation')).not.toContainText(scenario.about);
  expect(await axeViolations(page)).toEqual([]);
  const other = await context.newPage();
  await other.goto(page.url());
  await expect(button(other, 'Check the diagnosis')).toBeInViewport({ ratio: 0.99 });

  await diagnose(component, Object.keys(causes).find((id) => id !== cause) ?? '');
  await expect(outcome(page)).toContainText('the right component, but not the mechanism');
  await diagnose(component, cause);
  await expect(submitButton(other)).toBeVisible();
  await other.close();
  await button(page, 'Now repair it').press('Enter');
  await expect(page.getByRole('heading', { level: 1 })).toBeFocused();
  await designStatus(page)
    .getByRole('button', { name: `${scenario.title}: failed` })
    .click();
  await expect(page.getByRole('list', { name: 'Faults' })).toBeVisible();

  await openDesignFile(page, loaded.references[0]?.parts ?? {});
  await expect(designStatus(page)).toContainText(`${scenario.title}: passed.`);
  await submitButton(page).click();
  await expect(verdictTitle(page)).toContainText('Solved');
  await expect(page.locator(`a[href="${postmortem?.url}"]`).first()).toBeVisible();
});
