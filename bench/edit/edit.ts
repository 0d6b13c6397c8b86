/**
 * Measures what a learner waits for: from Submit to a readable failure in a late stage, in Chromium on the built site.
 * Each round submits a new mistake, the same one after a small edit, and then its fix, for the early pass. The baselines are `vitest run` on the same
 * mistake, and the test site that the checkout named by `--against` has built. The figures are means, in ms.
 * The last rows are single verdicts on endless loops.
 */
import { spawnSync } from 'node:child_process';
import { resolve } from 'node:path';
import { chromium, type Browser, type Page } from '@playwright/test';
import { findBrowser } from '../../e2e/support/browser.ts';
import { editorKeys, importCode, openKata, submit } from '../../e2e/support/pages/kata-page.ts';
import { serveFolder, serveTestSite } from '../../e2e/support/serve.ts';
import type { Files } from '../../src/shared/domain/files.ts';
import type { PageLanguage } from '../../src/shared/domain/kata/work-id.ts';
import { sum } from '../../src/shared/domain/collections/sum.ts';
import { root } from '../../src/shared/loaders/root.ts';
import { casesOf, type BenchOptions } from '../options.ts';
import type { Row } from '../table.ts';
import { endlessLoops, timeEndlessLoop, type EndlessLoop } from './endless-loop.ts';
import { loadMistakes, slugs, type Mistake } from './mistakes.ts';

const currentPort = 4396;
const baselinePort = 4397;
/** The time in which a learner reads the failure, and the pause between their last key and Submit. */
const readingMs = 3_000;
const pauseMs = 1_500;
/** The verdict on a mistake in stage 4 or 5. That of a stage with parts names the next part instead. */
const lateFailure = /[34] of 5 stages passed|Stage [45]: .*Next:/;

interface Subject {
  slug: string;
  language: PageLanguage;
  /** The first only prepares the page. */
  mistakes: Mistake[];
  solution: Files;
}

type Waits = Record<'same' | 'new' | 'verdict' | 'pass', number>;

const mean = (values: readonly number[]): number => Math.round(sum(values) / values.length);

export default async function benchEdit(rounds = 2, options: BenchOptions): Promise<Row[]> {
  const { against } = options;
  const sites = [await serveTestSite(currentPort)];
  if (against) sites.push(await serveFolder(baselinePort, resolve(against, '.cache/site'), '/'));
  const browser = await chromium.launch(await findBrowser());
  const rows: Row[] = [];
  try {
    for (const language of ['typescript', 'python'] as const) {
      for (const slug of casesOf(slugs, options)) {
        const { mistakes: known, solution } = await loadMistakes(slug, language);
        const mistakes = Array.from(
          { length: rounds + 1 },
          (_, round) => known[round % known.length] as Mistake,
        );
        const subject = { slug, language, mistakes, solution };
        const now = await measurePage(browser, currentPort, subject);
        const before = against ? await measurePage(browser, baselinePort, subject) : undefined;
        rows.push(rowOf(subject, now, before));
      }
    }
    for (const loop of casesOf(endlessLoops, options)) rows.push(await loopRow(browser, loop, options));
    return rows;
  } finally {
    await browser.close();
    for (const site of sites) site.close();
  }
}

function rowOf({ slug, language, mistakes }: Subject, now: Waits, before: Waits | undefined): Row {
  const row: Row = {
    kata: slug,
    language,
    'same failure': now.same,
    'new failure': now.new,
    'early pass': now.pass,
    verdict: now.verdict,
  };
  const shareOf = (ms: number): number => Number((now.same / ms).toFixed(2));
  if (before) {
    row['baseline failure'] = before.same;
    row['baseline verdict'] = before.verdict;
    row['share of baseline'] = shareOf(before.same);
  }
  if (language === 'typescript') {
    const vitestMs = mean(mistakes.slice(1).map(({ name }) => timeVitest(slug, name)));
    row['vitest run'] = vitestMs;
    row['share of vitest run'] = shareOf(vitestMs);
    row['pass, share of vitest run'] = Number((now.pass / vitestMs).toFixed(2));
  }
  return row;
}

async function loopRow(browser: Browser, loop: EndlessLoop, { against }: BenchOptions): Promise<Row> {
  const now = await timeEndlessLoop(browser, currentPort, loop);
  const before = against ? await timeEndlessLoop(browser, baselinePort, loop) : undefined;
  return {
    kata: `endless loop in stage ${String(loop.stage)}`,
    language: loop.language,
    verdict: now.verdictMs,
    'time limit': now.limitMs,
    ...(before && { 'baseline verdict': before.verdictMs }),
  };
}

function timeVitest(slug: string, impostor: string): number {
  const env = { ...process.env, KATA_TARGET: `impostors/${impostor}`, NO_COLOR: '1' };
  const start = performance.now();
  const { stdout } = spawnSync('vitest', ['run', '--project', 'suites', `katas/${slug}/hidden`], {
    cwd: root,
    env,
    stdio: ['ignore', 'pipe', 'ignore'],
  });
  if (!/Tests +\d+ failed/.test(String(stdout))) throw new Error(`Vitest did not catch \`${impostor}\`.`);
  return performance.now() - start;
}

async function measurePage(
  browser: Browser,
  port: number,
  { slug, language, mistakes, solution }: Subject,
): Promise<Waits> {
  const page = await browser.newPage({ baseURL: `http://localhost:${port}` });
  page.setDefaultTimeout(180_000);
  await openKata(page, language === 'python' ? `${slug}/python` : slug);
  // The baseline's page may have its controls elsewhere.
  if (language === 'typescript') await page.getByRole('button', { name: 'Turn it off' }).click();
  const all: Waits[] = [];
  for (const [round, { files }] of mistakes.entries()) {
    await importCode(page, { kata: slug, language }, files);
    const first = await timeSubmit(page);
    if (round === 0) continue;
    await page.locator('.monaco-editor').first().click();
    await page.keyboard.press(`ControlOrMeta+${editorKeys.endKey}`);
    await page.keyboard.type(language === 'python' ? '# edited' : '// edited');
    const second = await timeSubmit(page);
    await importCode(page, { kata: slug, language }, solution);
    const pass = await timeFix(page);
    all.push({ new: first.failureMs, same: second.failureMs, verdict: second.verdictMs, pass });
    // The next mistake follows a failure, as the first did.
    if (round === mistakes.length - 1) break;
    await importCode(page, { kata: slug, language }, files);
    await submit(page);
  }
  await page.close();
  const meanOf = (name: keyof Waits): number => mean(all.map((waits) => waits[name]));
  return { same: meanOf('same'), new: meanOf('new'), verdict: meanOf('verdict'), pass: meanOf('pass') };
}

async function timeSubmit(page: Page): Promise<{ failureMs: number; verdictMs: number }> {
  await page.waitForTimeout(pauseMs);
  const failureMs = page.evaluate(timeNextFailure);
  const verdictMs = await submit(page);
  await page.locator('.verdict .outcome', { hasText: lateFailure }).waitFor();
  await page.getByText('(preparing…)').waitFor({ state: 'detached' });
  await page.waitForTimeout(readingMs);
  return { failureMs: await failureMs, verdictMs };
}

async function timeFix(page: Page): Promise<number> {
  await page.waitForTimeout(pauseMs);
  const passMs = page.evaluate(timeNextPass);
  await submit(page);
  return passMs;
}

/** Runs in the page. Resolves to the time from the next click until the frame that says that something passes. */
function timeNextPass(): Promise<number> {
  let start = 0;
  addEventListener('click', () => (start = performance.now()), { capture: true, once: true });
  return new Promise((done) => {
    const observer = new MutationObserver(() => {
      if (start === 0 || !document.querySelector('.verdict strong[data-outcome=passed]')) return;
      observer.disconnect();
      requestAnimationFrame(() => done(performance.now() - start));
    });
    observer.observe(document.body, { subtree: true, childList: true, characterData: true });
  });
}

/** Runs in the page. Resolves to the time from the next click until the frame that has a new failure. */
function timeNextFailure(): Promise<number> {
  const old = new Set(document.querySelectorAll('.failure'));
  let start = 0;
  addEventListener('click', () => (start = performance.now()), { capture: true, once: true });
  return new Promise((done) => {
    const observer = new MutationObserver(() => {
      const failures = [...document.querySelectorAll('.stage-result:nth-child(n + 4) .failure')];
      if (failures.every((failure) => old.has(failure))) return;
      observer.disconnect();
      requestAnimationFrame(() => done(performance.now() - start));
    });
    observer.observe(document.body, { subtree: true, childList: true });
  });
}
