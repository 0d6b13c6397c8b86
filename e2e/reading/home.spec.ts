import { expect, test } from '@playwright/test';
import { keyPrefix } from '../../src/client/storage/storage-names.ts';

const lesson = '/lessons/caching/lru/';

test('a new visitor is not offered a place to resume', async ({ page }) => {
  await page.goto('/');
  await expect(page.getByRole('link', { name: 'Read the first lesson' })).toBeVisible();
  await expect(page.getByText('Go on with')).toBeHidden();
});

test('the home page shows where to resume, the cards due and the katas started, without layout shift', async ({
  page,
}) => {
  await page.setViewportSize({ width: 360, height: 740 });
  await page.goto(lesson);
  await page.getByRole('button', { name: 'Mark as read' }).click();
  await page.goto('/lessons/networks/http/');
  const sections = page.locator('.prose h2');
  for (const index of [0, 1]) {
    await sections.nth(index).evaluate((heading) => heading.scrollIntoView({ behavior: 'instant' }));
    await expect(page.locator('.contents-sections a').nth(index)).toHaveAttribute('aria-current', 'location');
  }
  await page.evaluate((key) => localStorage.setItem(key, '"lru-cache.ts"'), `${keyPrefix}shown:lru-cache`);

  let release = (): void => undefined;
  const released = new Promise<void>((resolve) => (release = resolve));
  await page.context().route('**/cards/index.json', async (route) => {
    await released;
    await route.continue();
  });
  await page.goto('/');
  const now = page.locator('reader-now');
  const below = page.getByRole('heading', { name: 'The whole course' });
  const before = await below.boundingBox();
  release();
  await expect(now).toContainText('5 cards today');
  await expect(now).toContainText('nothing now');
  expect(await below.boundingBox()).toEqual(before);

  await now.getByRole('link', { name: 'HTTP', exact: true }).click();
  await expect(page).toHaveURL(/\/lessons\/networks\/http\/#.+/);
});

test('on a phone the course map becomes a list of names', async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 740 });
  await page.goto('/lessons/');
  await expect(page.locator('course-picture')).toBeHidden();
  await expect(page.getByRole('link', { name: 'LRU caching', exact: true })).toBeVisible();
  await page.goto('/');
  await expect(page.locator('.station-topic', { hasText: 'LRU caching' })).toBeVisible();
});
