import { expect, test } from '@playwright/test';
import { loadKatas } from '../../src/loaders/katas/katas.ts';

test('the list of katas says where to start, and its filter survives a visit to a kata', async ({ page }) => {
  const katas = (await loadKatas()).map(({ kata }) => kata);
  const easy = katas.filter(({ difficulty }) => difficulty === 'easy');
  const titles = page.getByRole('heading', { level: 3 });
  const level = page.getByLabel('Level');
  const topic = page.getByLabel('Topic');
  const count = page.locator('kata-filter').getByRole('status');
  await page.setViewportSize({ width: 360, height: 740 });
  await page.goto('/katas/');
  await expect(page.getByText('Start with').getByRole('link')).toHaveAttribute('href', '/katas/percentiles/');
  await expect(titles).toHaveCount(katas.length);

  await level.selectOption('easy');
  await expect(titles).toHaveCount(easy.length);
  await expect(count).toHaveText(`${String(easy.length)} katas`);
  await topic.selectOption('Caching');
  await expect(titles).toHaveText([/Bloom filter/, 'LRU cache']);
  await expect(page.getByRole('main').getByRole('heading', { level: 2 })).toHaveText(['Caching']);
  await expect(page).toHaveURL('/katas/#level=easy&topic=caching');

  await page.getByRole('link', { name: 'LRU cache' }).click();
  await page.waitForURL('/katas/lru-cache/');
  await page.goBack();
  await expect(titles).toHaveText([/Bloom filter/, 'LRU cache']);
  await level.selectOption('hard');
  await expect(count).toHaveText('No kata on this topic has this level.');

  await page.goto('/katas/#level=easy&topic=unknown');
  await expect(topic).toHaveValue('');
  await expect(titles).toHaveCount(easy.length);
});
