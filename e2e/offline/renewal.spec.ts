import { expect, test, type Locator } from '@playwright/test';
import { keyPrefix } from '../../src/domain/storage-names.ts';
import { startChangingHost } from '../support/changing-host.ts';
import { lesson, lookAway, typeInSnippet, untilRenewed } from '../support/lesson-page.ts';

// Failures that only a reload fixes. A service worker would hide them by serving the missing files.
test.use({ serviceWorkers: 'block' });

const topOf = async (part: Locator): Promise<number> => (await part.boundingBox())?.y ?? NaN;

test('a page in use that has lost its own script loads itself again, with answers and place as they were', async ({
  page,
}) => {
  using host = await startChangingHost();
  host.unreachable = /Runnable/;
  await page.goto(host.origin + lesson);
  const question = page.locator('quiz-question').first();
  await question.locator('.quiz-choice:not([data-right]) summary').last().click();
  await question.locator('.quiz-choice[data-right] summary').click();
  await expect(page.getByRole('alert')).toContainText('The page keeps trying');
  const top = await topOf(question);

  await untilRenewed(page, () => (host.unreachable = undefined));
  await page.getByText('or press Enter in it').waitFor({ state: 'attached' });
  await expect(question.locator('.quiz-choice[open]')).toHaveCount(2);
  await expect(question.locator('.quiz-score')).toHaveText('Right on the second try.');
  await expect.poll(async () => Math.abs((await topOf(question)) - top)).toBeLessThan(3);
  await expect(page.getByRole('alert')).toHaveCount(0);
});

test('it waits while the caret is in an editor, and goes on there when the reader has looked away', async ({
  page,
}) => {
  test.slow();
  using host = await startChangingHost();
  host.unreachable = /SiteSearch/;
  await page.goto(host.origin + lesson);
  const lines = await typeInSnippet(page, '// mine');
  await page.keyboard.press('ArrowLeft');
  const top = await topOf(lines);
  await expect(page.locator('.page-trouble')).toContainText('when you have finished here', {
    timeout: 30_000,
  });
  await page.evaluate(() => (document.body.dataset.same = ''));
  host.unreachable = undefined;
  const asked = host.answered.length;
  // Longer than the five idle seconds after which it would reload. A fake clock makes a timer in Monaco throw.
  await page.waitForTimeout(8_000);
  await expect(page.locator('body')).toHaveAttribute('data-same');
  expect(host.answered.slice(asked)).not.toContain(lesson);

  await untilRenewed(page, () => lookAway(page));
  await page.locator('runnable-code .monaco-editor.focused').waitFor();
  await page.keyboard.insertText('X');
  await expect(lines).toContainText('minXe');
  expect(Math.abs((await topOf(lines)) - top)).toBeLessThan(3);
});

test('when the network goes between fetch and import, the search comes back with its words, and a figure as it was set', async ({
  page,
}) => {
  using host = await startChangingHost();
  await page.goto(`${host.origin}/lessons/performance/queues/`);
  const rate = page.getByRole('slider', { name: 'Arrivals per second' }).first();
  await rate.scrollIntoViewIfNeeded();
  await page.locator('astro-island:not([ssr]) #w-littles-law').waitFor();
  await rate.press('ArrowRight');
  const set = await rate.getAttribute('aria-valuetext');
  host.answeredOnce = /finder/;
  await page.keyboard.press('/');
  await expect(page.locator('.search-said')).toContainText('will load itself again');

  await untilRenewed(page, async () => {
    await page.getByRole('searchbox').fill('paxos');
    host.unreachable = undefined;
  });
  await page.locator('.search-results a', { hasText: 'Paxos' }).first().waitFor();
  await page.getByRole('button', { name: 'Close' }).click();
  await expect(rate).toHaveAttribute('aria-valuetext', set ?? '');
});

test('a page that reloading does not mend leaves it to the reader after three times', async ({ page }) => {
  using host = await startChangingHost();
  host.rewrite = (_path, text) => text.replace('/_astro/Runnable', '/_astro/Nothing');
  await page.goto(host.origin + lesson);
  await page.getByRole('button', { name: 'Reload now' }).waitFor({ timeout: 45_000 });
  expect(await page.evaluate((key) => sessionStorage.getItem(key), `${keyPrefix}second-chances`)).toBe('3');
});
