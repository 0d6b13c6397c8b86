import { expect, test } from '@playwright/test';
import { build } from 'esbuild';
import { root } from '../src/build/root.ts';
import { everything, startChangingHost } from './changing-host.ts';
import { openKata } from './kata-page.ts';
import { lesson } from './lesson-page.ts';
import { restore, untilWorkboxStarted } from './stored-data.ts';
import { untilKept } from './whole-journey.ts';

/** The part of format 1's service worker that matters here: its cache has the name of the learner's database. */
const oldWorker = `
  import { clientsClaim } from 'workbox-core';
  import { ExpirationPlugin } from 'workbox-expiration';
  import { setDefaultHandler } from 'workbox-routing';
  import { NetworkFirst } from 'workbox-strategies';
  clientsClaim();
  setDefaultHandler(new NetworkFirst({ cacheName: 'lockstep', plugins: [new ExpirationPlugin({ maxEntries: 999 })] }));`;

test('a browser with the old service worker keeps its work and its offline pages', async ({ page }) => {
  test.slow();
  const { outputFiles } = await build({
    stdin: { contents: oldWorker, resolveDir: root },
    bundle: true,
    minify: true,
    write: false,
  });
  using host = await startChangingHost();
  host.rewrite = (path, text) => (path === '/offline.js' ? (outputFiles[0]?.text ?? '') : text);
  await page.goto(host.origin + lesson);
  await untilWorkboxStarted(page);
  await restore(page, '939ed66', `${host.origin}/`);

  host.rewrite = undefined;
  await page.goto(`${host.origin}/katas/lru-cache/`);
  await expect(page.locator('.view-lines').first()).toContainText('My cache, so far', { timeout: 30_000 });
  await page.evaluate(async () => void (await (await navigator.serviceWorker.ready).update()));
  await untilKept(page, lesson);
  host.unreachable = everything;
  await page.goto(host.origin + lesson);
  await expect(page.locator('read-mark')).toContainText('Read on December 18, 2026');
});

test('code that only the journal still holds is restored and saved', async ({ page }) => {
  await page.goto('/favicon.svg');
  const entry = JSON.stringify({
    files: { 'lru-cache.ts': '// From the journal.' },
    base: 12,
    kataVersion: 1,
  });
  await page.evaluate((value) => localStorage.setItem('lockstep:unsaved:lru-cache:tab', value), entry);
  for (const visit of ['first', 'second']) {
    await openKata(page);
    await expect(page.locator('.view-lines').first(), `${visit} visit`).toContainText('From the journal');
    await expect(page.locator('.save-state')).toHaveText('Saved');
  }
});
