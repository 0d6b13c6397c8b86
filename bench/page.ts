/**
 * What a first visit weighs and how long it takes on a slow line, beside Starlight's page on the same text. Pages take turns;
 * each figure is the median of `--count` visits. `LOCKSTEP_BUILT_SITE` names a folder in which the site is built already.
 */
import { chromium, type Browser } from '@playwright/test';
import { findBrowser } from '../e2e/support/browser.ts';
import { serveSite, siteFolder } from '../e2e/support/serve.ts';
import type { Row } from './main.ts';
import { serveThrottled, type ThrottledHost } from './page-host.ts';
import { buildStarlight, starlightVersion } from './page-starlight.ts';

const lesson = 'caching/lru';

interface Visit {
  page: string;
  host: ThrottledHost;
  path: string;
  /** What one has come for: the time ends when text in it is painted. */
  content: string;
  hasEditor?: boolean;
  /** With all that the service worker fetches in the background, once a device. */
  hasServiceWorker?: boolean;
}

export default async function benchPage(rounds = 5): Promise<Row[]> {
  const built = process.env['LOCKSTEP_BUILT_SITE'];
  if (!built) (await serveSite(0)).close();
  const theirs = await serveThrottled(await buildStarlight(lesson));
  const host = await serveThrottled(built ?? siteFolder);
  const path = `/lessons/${lesson}/`;
  const visits: Visit[] = [
    {
      page: `lesson in Starlight ${starlightVersion}`,
      host: theirs,
      path,
      content: '.sl-markdown-content > p',
    },
    { page: 'lesson', host, path, content: '.prose > p' },
    { page: 'lesson and service worker', host, path, content: '.prose > p', hasServiceWorker: true },
    { page: 'home', host, path: '/', content: 'h1' },
    {
      page: 'kata: starter code',
      host,
      path: '/katas/lru-cache/',
      content: '.printed .line',
      hasEditor: true,
    },
  ];
  const browser = await chromium.launch(await findBrowser());
  try {
    const measured = new Map(visits.map((visit) => [visit, [] as Record<string, number>[]]));
    for (let round = 0; round < rounds; round += 1) {
      for (const [visit, all] of measured) all.push(await measure(browser, visit));
    }
    return [...measured].map(([{ page }, all]) => ({ page, ...medians(all) }));
  } finally {
    await browser.close();
    host.close();
    theirs.close();
  }
}

async function measure(
  browser: Browser,
  { host, path, content, hasEditor, hasServiceWorker: hasWorker }: Visit,
): Promise<Record<string, number>> {
  const page = await browser.newPage({
    viewport: { width: 1366, height: 768 },
    serviceWorkers: hasWorker ? 'allow' : 'block',
  });
  page.setDefaultTimeout(120_000);
  await page.addInitScript(recordFirstPaint, content);
  await page.goto(host.origin + path);
  const visible = Number(await page.locator('html[data-painted]').getAttribute('data-painted'));
  const editor =
    hasEditor &&
    (await page
      .locator('.view-line')
      .first()
      .evaluate(() => performance.now()));
  if (hasWorker) await page.waitForFunction(() => navigator.serviceWorker.controller !== null);
  const sent = await host.drain();
  await page.close();
  const kilobytes = (...kinds: string[]): number =>
    kinds.reduce((sum, kind) => sum + (sent[kind] ?? 0), 0) / 1_000;
  return {
    'HTML kB': kilobytes('.html'),
    'CSS kB': kilobytes('.css'),
    'JS kB': kilobytes('.js'),
    'fonts kB': kilobytes('.woff2', '.ttf'),
    'all kB': kilobytes(...Object.keys(sent)),
    'visible ms': visible,
    ...(editor && { 'editor ms': editor }),
  };
}

/** Runs in the page: notes when the browser first paints text of `selector`, by Element Timing. */
function recordFirstPaint(selector: string): void {
  const marking = new MutationObserver(() => {
    for (const element of document.querySelectorAll(selector))
      element.setAttribute('elementtiming', 'content');
  });
  marking.observe(document, { childList: true, subtree: true });
  new PerformanceObserver((painted) => {
    marking.disconnect();
    document.documentElement.dataset['painted'] ??= String(painted.getEntries()[0]?.startTime);
  }).observe({ type: 'element' });
}

function medians(all: readonly Record<string, number>[]): Row {
  const median = (column: string): number =>
    all.map((one) => one[column] ?? NaN).toSorted((a, b) => a - b)[Math.floor(all.length / 2)] ?? NaN;
  return Object.fromEntries(Object.keys(all[0] ?? {}).map((column) => [column, Math.round(median(column))]));
}
