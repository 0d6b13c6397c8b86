/**
 * Shows what a change costs a kata that imports only its own files, beside the installed checkout that `--against` names.
 * Each checkout builds a small course with the LRU cache. The measurements are interleaved, and the figures are medians.
 */
import { execFileSync } from 'node:child_process';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { chromium, type Browser } from '@playwright/test';
import { findBrowser } from '../e2e/support/browser.ts';
import { fillEditor, openKata, submit } from '../e2e/support/pages/kata-page.ts';
import { writeFiles } from '../src/runner/loaders/katas/kata-fixture.ts';
import { katasDir, loadKata } from '../src/runner/loaders/katas/katas.ts';
import { root } from '../src/shared/loaders/root.ts';
import type { BenchOptions } from './options.ts';
import { serveThrottled, type ThrottledHost } from './page-host.ts';
import type { Row } from './table.ts';

const slug = 'lru-cache';
const repeats = 7;

/** What one checkout has built, and its measurements by name. */
interface Subject {
  host: ThrottledHost;
  /** A learner's folder with the solution. */
  folder: string;
  samples: Record<string, number[]>;
}

export default async function benchKataBaseline(rounds = 5, { against }: BenchOptions): Promise<Row[]> {
  const { kata, solution } = await loadKata(join(katasDir, slug));
  const temp = await mkdtemp(join(tmpdir(), 'lockstep-baseline-'));
  const browser = await chromium.launch(await findBrowser());
  const subjects: Subject[] = [];
  try {
    subjects.push(await prepare(root, join(temp, 'current')));
    if (against !== undefined) subjects.push(await prepare(resolve(against), join(temp, 'baseline')));
    for (const { folder } of subjects) await writeFiles(folder, solution);
    for (let round = 0; round < rounds; round += 1)
      await measure(browser, round % 2 === 0 ? subjects : subjects.toReversed(), solution[kata.entry] ?? '');
    return rowsOf(subjects);
  } finally {
    await browser.close();
    for (const { host } of subjects) host.close();
    await rm(temp, { recursive: true });
  }
}

async function prepare(checkout: string, dir: string): Promise<Subject> {
  const course = join(dir, 'course');
  const folder = join(dir, 'folder');
  const lockstep = (...args: string[]): unknown =>
    execFileSync(process.execPath, [join(checkout, 'bin/lockstep.mjs'), ...args], { cwd: checkout });
  lockstep('course', 'new', course);
  lockstep('course', 'add', `katas/${slug}`, '--course', course);
  lockstep('build', '--course', course);
  lockstep('start', slug, folder);
  return { host: await serveThrottled(join(course, 'dist')), folder, samples: {} };
}

/** One first visit to each site, and then verdicts from each in turn. */
async function measure(browser: Browser, subjects: readonly Subject[], solution: string): Promise<void> {
  const visits = [];
  for (const { host, folder, samples } of subjects) {
    const record = (what: string, value: number): number => (samples[what] ??= []).push(value);
    const page = await browser.newPage({ baseURL: host.origin });
    page.setDefaultTimeout(120_000);
    await openKata(page, slug);
    record('editor ready, ms', await page.evaluate(() => performance.now()));
    // A new course has no WebContainer, but that of the other checkout may have one.
    const turnOff = page.getByRole('button', { name: 'Turn it off' });
    if (await turnOff.isVisible()) await turnOff.click();
    await fillEditor(page, solution);
    await page.waitForFunction(() => navigator.serviceWorker.controller !== null);
    const sizes = Object.values(await host.drain());
    record('first Submit, ms', await submit(page));
    await page.locator('#kata-mark', { hasText: '✓' }).waitFor({ state: 'attached' });
    sizes.push(...Object.values(await host.drain()));
    record('download with the precache, kB', sizes.reduce((total, bytes) => total + bytes) / 1_000);
    visits.push({ page, folder, record });
  }
  for (let repeat = 0; repeat < repeats; repeat += 1) {
    for (const { page, folder, record } of visits) {
      const start = performance.now();
      execFileSync(process.execPath, ['lockstep.mjs', 'test'], { cwd: folder });
      record('`test` in a folder, ms', performance.now() - start);
      record('later Submit, ms', await submit(page));
    }
  }
  for (const { page } of visits) await page.close();
}

function rowsOf([current, baseline]: readonly Subject[]): Row[] {
  return Object.entries(current?.samples ?? {}).map(([what, values]) => {
    const now = median(values);
    const before = median(baseline?.samples[what] ?? []);
    const comparison = baseline && { baseline: Math.round(before), ratio: Number((now / before).toFixed(3)) };
    return { what, now: Math.round(now), ...comparison };
  });
}

const median = (values: readonly number[]): number =>
  values.toSorted((a, b) => a - b)[values.length >> 1] ?? NaN;
