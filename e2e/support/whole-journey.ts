import { expect, test } from '@playwright/test';
import { katasDir, loadKata } from '../../src/loaders/katas/katas.ts';
import { cacheName } from '../../src/domain/storage-names.ts';
import { everything, type ChangingHost } from './changing-host.ts';

/** What the journey needs of a page: Playwright's has it, and so has Puppeteer's, which drives Firefox. */
export interface Tab {
  click(selector: string): Promise<void>;
  evaluate(script: string): Promise<unknown>;
}

/** Puts code into the editor, submits it and waits for the verdict. */
type Solve = (code: string) => Promise<unknown>;

const [lesson, kata] = ['/lessons/caching/lru/', '/katas/lru-cache/'];
const patience = { timeout: 60_000, intervals: [100] };

/** Waits until the service worker answers for the page, and has a file with each of `names` in its address. */
export async function untilKept(tab: Tab, ...names: string[]): Promise<void> {
  const kept = `navigator.serviceWorker.controller ? caches.open('${cacheName}').then((cache) => cache.keys()).then((all) => all.map(({ url }) => url).join()) : ''`;
  for (const name of names) await expect.poll(() => tab.evaluate(kept), patience).toContain(name);
}

async function see(tab: Tab, selector: string, text: string): Promise<void> {
  const shown = `document.querySelector(${JSON.stringify(selector)})?.textContent ?? ''`;
  // It fails while one page gives way to the next.
  await expect.poll(() => tab.evaluate(shown).catch(String), patience).toContain(text);
}

/** Puppeteer's own `goto` does not always return in Firefox once a service worker answers. */
async function go(tab: Tab, url: string): Promise<void> {
  await tab.evaluate(`void setTimeout(() => location.assign('${url}'))`);
  const state = (): Promise<unknown> =>
    tab.evaluate(`location.href + ' ' + document.readyState`).catch(String);
  await expect.poll(state, patience).toBe(`${url} complete`);
}

async function press(tab: Tab, selector: string): Promise<void> {
  await tab.evaluate(`document.querySelector('${selector}').scrollIntoView({ behavior: 'instant' })`);
  await tab.click(selector);
}

async function runSnippet(tab: Tab): Promise<void> {
  await press(tab, '[data-do=run]');
  await see(tab, '.runnable-state', 'It printed 4 lines');
}

/** First visit, read, run, solve, go offline, read on, come back, continue. It ends on the page of the solved kata. */
export async function wholeJourney(tab: Tab, host: ChangingHost, solve: Solve): Promise<void> {
  const { solution, impostors } = await loadKata(`${katasDir}/lru-cache`);
  const wrong = impostors.find(({ stage }) => stage === 'evict')?.files['lru-cache.ts'] ?? '';
  const visit = (path: string): Promise<unknown> => test.step(path, () => go(tab, host.origin + path));

  await visit(lesson);
  expect(await tab.evaluate('crossOriginIsolated')).toBe(false);
  await runSnippet(tab);
  await untilKept(tab, lesson);

  await visit(kata);
  expect(await tab.evaluate('crossOriginIsolated')).toBe(true);
  await see(tab, '.view-lines', 'export');
  await tab.click('.container-note button');
  await solve(`export const mine: number = 'text';\n${wrong}`);
  await see(tab, '.verdict', '1 of 5 stages passed');
  await see(tab, '.save-state', 'Saved');
  await untilKept(tab, 'ts.worker');

  host.unreachable = everything;
  await visit('/lessons/caching/gone-bad/');
  await see(tab, '.keep-said', 'This page is not on this device');
  await visit(lesson);
  await press(tab, 'read-mark button');
  const next = String(await tab.evaluate(`document.querySelector('[rel=next] .to').textContent`));
  await visit(kata);
  await see(tab, '.view-lines', 'mine');
  // The type checker is a Worker, which an isolated page starts only with the headers.
  await expect
    .poll(() => tab.evaluate(`document.querySelectorAll('.squiggly-error').length`), patience)
    .toBeGreaterThan(0);
  await solve(solution['lru-cache.ts'] ?? '');
  await see(tab, '.verdict', 'All 5 stages passed');

  host.unreachable = undefined;
  await visit('/');
  await see(tab, 'reader-now', `Go on with${next}`);
  await visit(kata);
  await see(tab, '.verdict', 'All 5 stages passed');
}
