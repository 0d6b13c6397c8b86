import { expect, test } from '@playwright/test';
import { submit } from '../support/kata-page.ts';

test('Copy as test is offered only once there is a verified test to copy', async ({ page }) => {
  const button = page.getByRole('button', { name: 'Copy as test' });
  const solution = /solution\.[^/]*json$/;
  await page.context().route(solution, (route) => route.abort());
  await page.goto('/katas/percentiles/');
  await page.locator('.monaco-editor .view-line').first().waitFor();
  const refused = page.context().waitForEvent('requestfailed', (request) => solution.test(request.url()));
  await submit(page);
  await refused;
  await expect(page.getByRole('button', { name: 'Copy the message and steps' })).toBeVisible();
  await expect(button).toHaveCount(0);

  await page.context().unroute(solution);
  await submit(page);
  await button.click();
  const dialog = page.getByRole('dialog', { name: 'Copy as test' });
  await expect(dialog).toContainText('fails with your code and passes with our solution');
  await expect(dialog.locator('pre')).toContainText('expect(');
});
