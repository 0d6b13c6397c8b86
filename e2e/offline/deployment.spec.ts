import { expect, test, type Page } from '@playwright/test';
import { cacheName } from '../../src/domain/storage-names.ts';
import { everything, startChangingHost } from '../support/changing-host.ts';
import { lesson, typeInSnippet } from '../support/lesson-page.ts';
import { untilKept } from '../support/whole-journey.ts';

async function run(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'Run', exact: true }).first().click();
  await page.getByText(/It printed \d+ lines?/).waitFor();
}

/** Types into the snippet, which takes the editor, and runs what was typed. */
async function editAndRun(page: Page): Promise<void> {
  await typeInSnippet(page, 'console.log(6006 * 7);');
  await run(page);
  await expect(page.locator('.runnable-output')).toContainText('42042');
}

const isWaiting = (page: Page): Promise<boolean> =>
  page.evaluate(async () => Boolean((await navigator.serviceWorker.ready).waiting));

test('after a deployment an old tab goes on, a new one is new throughout, and what was read still opens', async ({
  page: old,
  context,
}) => {
  test.slow();
  using host = await startChangingHost();
  await old.goto(host.origin + lesson);
  await untilKept(old, lesson);
  await old.evaluate(
    async (name) => (await caches.open(name)).put('/_astro/unused.js', new Response()),
    cacheName,
  );
  host.deploy();

  const page = await context.newPage();
  await page.goto(`${host.origin}/lessons/caching/gone-bad/`);
  await expect(page.locator('html')).toHaveAttribute('data-new');
  const engine = page.waitForRequest(/engine/);
  await run(page);
  expect((await engine).url()).toContain('.new.js');
  await page.evaluate(async () => void (await (await navigator.serviceWorker.ready).update()));
  await expect.poll(() => isWaiting(page), { timeout: 60_000 }).toBe(true);

  // The host has none of the files that this needs.
  await editAndRun(old);
  await expect(old.locator('html')).not.toHaveAttribute('data-new');

  await Promise.all([old.close(), page.close()]);
  const worker = context.serviceWorkers().at(-1);
  await expect
    .poll(() => worker?.evaluate(() => caches.match('/_astro/unused.js').then(Boolean)), { timeout: 60_000 })
    .toBe(false);
  host.unreachable = everything;
  const later = await context.newPage();
  await later.goto(host.origin + lesson);
  expect(await isWaiting(later)).toBe(false);
  await expect(later.locator('html')).not.toHaveAttribute('data-new');
  await run(later);
});

test.describe('without a service worker', () => {
  // As over plain http, or in a browser that saves data.
  test.use({ serviceWorkers: 'block' });

  test('an old tab takes the editor, Run and the search from the new version', async ({ page }) => {
    using host = await startChangingHost();
    await page.goto(host.origin + lesson);
    await page.locator('.quiz-choice summary').first().click();
    host.deploy();
    await editAndRun(page);
    await page.getByRole('button', { name: 'Search' }).click();
    await page.keyboard.type('paxos');
    await page.locator('.search-results a', { hasText: 'Paxos' }).first().waitFor();
    await expect(page.locator('html')).not.toHaveAttribute('data-new');
  });
});
