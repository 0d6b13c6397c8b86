import { expect, test } from '@playwright/test';
import { katasDir, loadKata } from '../../src/loaders/katas/katas.ts';
import { axeViolations } from '../support/axe.ts';
import { fillEditor, submit } from '../support/kata-page.ts';

test('the next link follows the chosen track through a lesson and a kata, until the learner leaves it', async ({
  page,
}) => {
  const lesson = '/lessons/caching/lru/';
  const next = page.locator('a[rel=next]');
  const inCourseOrder = '/lessons/caching/http-caching/';
  await page.goto(lesson);
  await expect(next).toHaveAttribute('href', inCourseOrder);

  await page.goto('/tracks/foundations/');
  await page.locator(`a[href="${lesson}"]`).click();
  await page.waitForURL(lesson);
  await page.getByRole('button', { name: 'Mark as read' }).click();
  await expect(next).toHaveAttribute('href', '/katas/lru-cache/');
  await next.click();
  const { solution } = await loadKata(`${katasDir}/lru-cache`);
  await page.locator('.monaco-editor .view-line').first().waitFor();
  await fillEditor(page, solution['lru-cache.ts'] ?? '');
  await submit(page);
  const ending = page.getByRole('region', { name: 'What next' });
  await expect(ending.getByRole('link').first()).toHaveAttribute('href', '/lessons/performance/queues/');

  await page.goto('/katas/');
  const facts = /easy, about \d+ min, \d stages, solved and hardened/;
  await expect(page.locator('.kata-facts', { hasText: facts })).toHaveCount(1);
  await page.goto('/');
  await expect(page.locator('reader-now')).toContainText(/Foundations, 2 of \d+ done/);
  await page.locator('reader-now').getByRole('link', { name: 'Foundations' }).click();
  await expect(page.getByRole('progressbar')).toHaveAttribute('value', '2');
  expect(await axeViolations(page, 'main')).toEqual([]);

  await page.getByRole('button', { name: 'Leave this track' }).click();
  await page.goto(lesson);
  await expect(next).toHaveAttribute('href', inCourseOrder);
  await page.locator('.kata-link').scrollIntoViewIfNeeded();
  await expect(page.locator('.kata-link')).toContainText(facts);
});
