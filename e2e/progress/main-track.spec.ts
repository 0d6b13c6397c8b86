import { readFile } from 'node:fs/promises';
import { expect, test, type Locator, type Page } from '@playwright/test';
import { unzipSync } from 'fflate';
import { filterFiles } from '../../src/shared/domain/files.ts';
import { katasDir, loadKata } from '../../src/runner/loaders/katas/katas.ts';
import { axeViolations } from '../support/axe.ts';
import { chooseFromWorkMenu, importCode, openFile, openKata, submit } from '../support/pages/kata-page.ts';
import { programButton, programs, programVerdict } from '../support/samples/programs.ts';
import { putRecords } from '../support/stored-data.ts';

const five = Object.keys(programs);

const card = (page: Page): Locator => page.getByRole('region', { name: 'What next' });
const mainLink = (page: Page): Locator => page.locator('main a.button-main:visible');

/** Presses the page's only main link, and waits for the page that it opens. */
async function pressMain(page: Page): Promise<void> {
  const path = await mainLink(page).getAttribute('href');
  await mainLink(page).click();
  await page.waitForURL(path ?? '');
}

const runProgram = (page: Page): Promise<void> => card(page).locator('button.button-main').click();

/** Submits the solution of the open kata or, with `stage`, that of the stage with this index. */
async function solve(page: Page, slug: string, stage?: number): Promise<void> {
  const { samples, solution, stageSolutions } = await loadKata(`${katasDir}/${slug}`);
  const files = stage === undefined ? solution : (stageSolutions[stage]?.files ?? {});
  await page.locator('.monaco-editor .view-line').first().waitFor();
  await importCode(page, { kata: slug, language: 'typescript' }, { ...samples, ...files });
  await submit(page);
}

/** Submits our solution of the open kata, except for the files `carried`, which must be the learner's. */
async function solveOnCarriedCode(
  page: Page,
  slug: string,
  carried: string[],
  stage?: number,
): Promise<void> {
  const { samples, solution, stageSolutions } = await loadKata(`${katasDir}/${slug}`);
  const ours = stage === undefined ? solution : (stageSolutions[stage]?.files ?? {});
  await page.locator('.monaco-editor .view-line').first().waitFor();
  const files = filterFiles({ ...samples, ...ours }, (path) => !carried.includes(path));
  await importCode(page, { kata: slug, language: 'typescript' }, files);
  await submit(page);
  for (const path of carried) {
    await openFile(page, path);
    await expect(page.locator('.file-origin')).toHaveText(/^Your code from “[^”]+”$/);
  }
}

async function markSolved(page: Page, slug: string): Promise<void> {
  const { kata } = await loadKata(`${katasDir}/${slug}`);
  await putRecords(page, { results: { slug, passed: kata.stages.map(({ id }) => id), hints: {} } });
}

test('from an empty browser, the main button leads through all five programs to the ending @main', async ({
  page,
}) => {
  await page.goto('/');
  for (const [slug, { button, held }] of Object.entries(programs)) {
    await pressMain(page);
    await expect(page).toHaveURL(/\/lessons\//);
    while (page.url().includes('/lessons/')) await pressMain(page);
    await expect(page).toHaveURL(`/katas/${slug}/`);
    if (slug === 'url-shortener') {
      await page.locator('.monaco-editor .view-line').first().waitFor();
      await openFile(page, 'lru-cache.ts');
      await expect(page.locator('.file-origin')).toHaveText(/^Your code from/);
    }
    await solve(page, slug);
    const actions = card(page).locator('.ending-ways').locator('a, button');
    expect(await actions.count()).toBeLessThanOrEqual(4);
    await runProgram(page);
    await programButton(page, button).click();
    await expect(programVerdict(page, 'held')).toContainText(held);
    await expect(page.getByRole('link', { name: 'Skip ahead' })).toHaveCount(0);
  }
  await pressMain(page);
  await expect(page).toHaveURL('/tracks/five-systems/summary/');
  await expect(page.getByRole('heading', { name: 'You have finished' })).toBeInViewport();
  await expect(page.locator('[data-text=done]')).toHaveText(/^(\d+) of \1 done$/);
  await expect(page.getByRole('link', { name: /LRU cache/ })).toHaveCount(1);
  await expect(mainLink(page)).toHaveAttribute('href', '/lessons/consensus/raft-log/');

  const saving = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Download all your code' }).click();
  const saved = unzipSync(await readFile(await (await saving).path()));
  for (const slug of five) {
    const { kata, solution } = await loadKata(`${katasDir}/${slug}`);
    expect(new TextDecoder().decode(saved[`${slug}/${kata.entry}`])).toBe(solution[kata.entry]);
    expect(new TextDecoder().decode(saved[`${slug}/package.json`])).toContain('"start"');
    expect(new TextDecoder().decode(saved[`${slug}/README.md`])).toContain(
      'passed the core tests of every stage',
    );
  }
  await page.getByRole('link', { name: 'Raft election' }).click();
  await expect(programVerdict(page, 'held')).toContainText('leads term');

  await page.goto('/');
  await expect(page.locator('.main-kata')).toHaveText(five.map(() => /, solved/));
});

test('the main buttons lead from the five to a database on the learner’s own Raft', async ({ page }) => {
  await page.goto('/');
  await expect(page.locator('#tracks').getByRole('link', { name: 'From Raft to a database' })).toHaveCount(0);
  for (const slug of five) await markSolved(page, slug);
  await openKata(page, 'raft-election');
  const election = await loadKata(`${katasDir}/raft-election`);
  const ownRaft = { 'raft-node.ts': `// Mine.\n${election.solution['raft-node.ts'] ?? ''}` };
  await importCode(
    page,
    { kata: 'raft-election', language: 'typescript' },
    { ...election.solution, ...ownRaft },
  );
  await submit(page);

  await page.goto('/tracks/five-systems/summary/');
  await pressMain(page);
  await pressMain(page);
  await expect(page).toHaveURL('/katas/raft-log/');
  await solveOnCarriedCode(page, 'raft-log', ['raft-node.ts']);
  await pressMain(page);
  await expect(page).toHaveURL('/katas/redis-protocol/');
  await solve(page, 'redis-protocol');
  await pressMain(page);
  await pressMain(page);
  await expect(page).toHaveURL('/katas/kv-store/');

  await solveOnCarriedCode(page, 'kv-store', ['raft-node.ts'], 3);
  await expect(card(page).getByRole('button', { name: 'Download your project' })).toBeVisible();
  await runProgram(page);
  await expect(page.locator('iframe[title="Your program"]')).toBeVisible();
  await page.locator('.server-line .button-main').click();
  await expect(page.locator('#stage-cost-title')).toBeInViewport();

  await solveOnCarriedCode(page, 'kv-store', ['raft-node.ts']);
  await runProgram(page);
  await pressMain(page);
  await expect(page).toHaveURL('/tracks/raft-to-database/summary/');
  await expect(page.getByRole('heading', { name: 'You have finished' })).toBeInViewport();
  await expect(page.locator('[data-text=done]')).toHaveText('5 of 5 done');
  const saving = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Download your project' }).click();
  const saved = unzipSync(await readFile(await (await saving).path()));
  expect(new TextDecoder().decode(saved['kv-store/raft-node.ts'])).toContain('// Mine.');
  expect(Object.keys(saved)).toContain('kv-store/package.json');
  await pressMain(page);
  await expect(page).toHaveURL('/katas/raft-membership/');
});

test('without a track, Raft’s log leads on towards the database', async ({ page }) => {
  await page.goto('/');
  await markSolved(page, 'raft-log');
  await openKata(page, 'raft-log');
  await expect(page.getByRole('link', { name: /^Continue: / })).toHaveAttribute(
    'href',
    '/katas/redis-protocol/',
  );
});

test('without a track, each system leads to the next unsolved one, and can be solved again', async ({
  page,
}) => {
  await page.goto('/');
  await page.getByRole('link', { name: 'LRU cache', exact: true }).click();
  // The lesson that a kata links to leads back to it.
  await page.locator('#pane-brief a[href="/lessons/caching/lru/"]').first().click();
  await page.waitForURL('/lessons/caching/lru/');
  await pressMain(page);
  await expect(page).toHaveURL('/katas/lru-cache/');
  await solve(page, 'lru-cache', 0);
  await page.goto('/');
  await expect(page.locator('.main-kata').first()).toContainText('1 passed');
  await expect(mainLink(page)).toHaveText('LRU cache');
  expect(await axeViolations(page, 'main')).toEqual([]);

  await markSolved(page, 'hash-ring');
  await pressMain(page);
  await solve(page, 'lru-cache');
  await runProgram(page);
  await expect(mainLink(page)).toHaveAttribute('href', '/katas/raft-election/');
  await page.getByRole('tab', { name: 'Figure' }).click();
  await expect(page.getByRole('combobox', { name: /^Show/ })).toHaveValue('loads');

  const reset = async (): Promise<void> => {
    await chooseFromWorkMenu(page, 'Reset to the starter code…');
    await page.getByRole('button', { name: 'Reset', exact: true }).click();
    await expect(page.locator('#verdict-line')).toContainText('Stage 1 of 5');
  };
  await reset();
  await page.locator('.banners').getByRole('button', { name: 'Undo' }).last().click();
  await expect(page.locator('#verdict-line')).toContainText('All 5 stages passed');
  await reset();
  await expect(page.locator('.save-state')).toHaveText('Saved');
  await openKata(page);
  await solve(page, 'lru-cache', 0);
  await expect(card(page).locator('.button-main')).toHaveText('Continue to stage 2');
  await page.getByRole('button', { name: 'Run', exact: true }).click();
  await expect(page.locator('.verdict .outcome')).toHaveText(/Your tests: .*passed/);

  for (const slug of five.slice(2)) await markSolved(page, slug);
  await page.goto('/');
  await expect(page.locator('.main-kata').first()).toContainText('solved');
  await openKata(page, 'ot-editor');
  await page.getByRole('link', { name: 'Continue: What you have built' }).click();
  await expect(page.locator('.main-kata:visible')).toHaveCount(5);
});

test('a chosen track decides what follows a kata, and continues with the latest work', async ({ page }) => {
  await page.goto('/');
  await page.getByRole('link', { name: 'Read the first lesson' }).click();
  await page.waitForURL(/lessons/);
  await openKata(page);
  await solve(page, 'lru-cache', 0);
  await page.goto('/');
  await expect(page.locator('.current-track [data-start]:visible')).toHaveAttribute('href', /lru-cache/);
  await openKata(page);
  await page.getByRole('button', { name: 'Run', exact: true }).click();
  await expect(page.locator('.verdict .outcome')).toContainText('Your tests');
  await solve(page, 'lru-cache');

  // A visit opens on the later verdict, whichever was selected.
  await page.getByRole('button', { name: 'Show the last Run' }).click();
  await openKata(page);
  await runProgram(page);
  await expect(mainLink(page)).toHaveAttribute('href', '/tracks/foundations/unit-3/');
});

test('the addresses and anchors of merged recaps still work', async ({ page }) => {
  await page.goto('/tracks/five-systems/unit-4-2/');
  await page.waitForURL('/tracks/five-systems/unit-4/');
  await page.goto('/tracks/five-systems/#unit-5-1');
  await expect(page.getByRole('heading', { name: /^Unit 5/ })).toBeInViewport();
});
