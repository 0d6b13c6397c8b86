import { expect, test, type Page } from '@playwright/test';
import type { Files } from '../../src/domain/files.ts';
import { katasDir, loadKata } from '../../src/loaders/katas/katas.ts';
import { putRecords } from '../support/stored-data.ts';

const cached = '/lessons/designs/url-shortener/#w-url-shortener=load=10,step=2';
const said = '.lab-told:not(.is-busy) .figure-said';
/** A run that is stopped is followed by one for each kata, and a slow computer gives each up to six times as long. */
const patient = { timeout: 45_000 };

/** Stores a kata as passed, with its solution or with other code. */
async function pass(page: Page, slug: string, code?: Files): Promise<void> {
  const { kata, solution } = await loadKata(`${katasDir}/${slug}`);
  await page.goto('/katas/');
  await putRecords(page, {
    results: { slug, passed: kata.stages.map(({ id }) => id), hints: {} },
    workspaces: { slug, files: code ?? solution, kataVersion: 1, revision: 1, updatedAt: 1 },
  });
}

test('the system you built is the URL shortener, and fills up as katas are passed @slow', async ({
  page,
}) => {
  const [pieces, yours] = [page.locator('.lab-pieces'), page.locator('.lab-part:has(.lab-own) strong')];
  await page.goto('/lab/built/');
  await expect(page.locator('.standfirst')).toContainText('A URL shortener');
  await expect(pieces).toContainText('So far all of it is ours.');
  await pass(page, 'lru-cache');
  await page.goto('/lab/built/');
  await expect(pieces).toContainText('you, in An LRU cache');
  await expect(yours).toHaveText(['Cache']);
  for (const slug of ['hash-ring', 'rate-limiter', 'job-queue', 'url-shortener']) await pass(page, slug);
  await page.goto('/lab/built/');
  await expect(pieces).toContainText('You have built 6 of the 6 pieces');
  await expect(yours).toHaveText(['Links', 'Cache', 'Rate limiter', 'Counts']);
  await expect(page.locator(said)).toContainText('The objective holds.', patient);
});

test('own code is chosen, shared and undone; who has not passed the kata is told', async ({ page }) => {
  const lab = page.locator('#w-url-shortener');
  const yours = lab.getByRole('button', { name: /^Cache.*your code/ });
  await page.goto(`${cached},own=lru-cache`);
  await expect(lab.getByRole('alert')).toContainText('An LRU cache. You have not passed that kata');
  await expect(yours).toBeHidden();

  await pass(page, 'lru-cache');
  await page.goto(cached);
  await lab.getByRole('button', { name: 'An LRU cache' }).press('Enter');
  await expect(yours).toBeVisible();
  await expect(lab.locator(said)).toContainText('The objective holds.');
  await lab.getByRole('link', { name: 'Link to this state' }).press('Enter');
  await expect(page).toHaveURL(/own=lru-cache/);
  await lab.getByRole('button', { name: 'Undo' }).press('Enter');
  await expect(yours).toBeHidden();
  await page.reload();
  await expect(yours).toBeVisible();
  await expect(lab.getByRole('alert')).toBeHidden();
});

for (const [slug, part] of Object.entries({
  'lru-cache': 'Cache',
  'hash-ring': 'Cache',
  'rate-limiter': 'Rate limiter',
  'job-queue': 'Counts',
})) {
  test(`what the code of ${slug} throws is a fault of its part${slug === 'lru-cache' ? '' : ' @slow'}`, async ({
    page,
  }) => {
    await pass(page, slug, { [`${slug}.ts`]: 'throw new Error("lost")' });
    await page.goto('/lab/built/');
    await expect(page.locator(said)).toContainText(`${part}: your code threw Error: lost`);
  });
}

test('a part that loops is stopped and named, and the design runs again without it @slow', async ({
  page,
}) => {
  await pass(page, 'hash-ring');
  await pass(page, 'lru-cache', { 'lru-cache.ts': 'export class LruCache { get() { for (;;); } }' });
  await page.goto('/lab/built/');
  await expect(page.locator(said)).toContainText(
    /No request gets through “An LRU cache”.*was stopped/,
    patient,
  );
  await page.getByRole('button', { name: 'An LRU cache' }).press('Enter');
  await expect(page.locator(said)).toContainText('The objective holds.');
});

test.describe('without a service worker', () => {
  // It would serve the files that this test withholds.
  test.use({ serviceWorkers: 'block' });

  test('runs wait in a tunnel, with our parts and with one’s own, and go on by themselves', async ({
    page,
  }) => {
    await pass(page, 'lru-cache');
    for (const [own, file] of [
      ['none', /run-worker/],
      ['lru-cache', /lab-scene/],
    ] as const) {
      // The route stays: taking it away can leave requests that are under way without an answer.
      let isInTunnel = true;
      await page.route(file, (route) => (isInTunnel ? route.abort() : route.continue()));
      await page.goto(`${cached},own=${own}`);
      await expect(page.locator(said)).toContainText('The simulation could not be loaded yet');
      isInTunnel = false;
      await expect(page.locator(said)).toContainText('The objective holds.', patient);
    }
  });
});
