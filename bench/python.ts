/**
 * Grades each kata's reference solution in TypeScript and in Python, in turn, in Chromium's sandbox on the built site.
 * Python has been downloaded already. `count` limits the number of katas.
 */
import { chromium } from '@playwright/test';
import { openGradingPage } from '../e2e/grading/grading-page.ts';
import type {} from '../e2e/grading/in-page.ts';
import { findBrowser } from '../e2e/support/browser.ts';
import { serveTestSite } from '../e2e/support/serve.ts';
import type { PageData } from '../src/client/kata/page-data.ts';
import type { Report } from '../src/domain/report.ts';
import { bundleSuites } from '../src/loaders/bundles/suite-bundle.ts';
import { loadKatas } from '../src/loaders/katas/katas.ts';
import { readPart } from '../src/loaders/katas/languages.ts';
import { hasPython } from '../src/loaders/katas/python-kata.ts';
import type { Row } from './table.ts';

const port = 4393;

const secondsOf = ({ durationMs = NaN }: Report): number => Number((durationMs / 1_000).toFixed(1));

export default async function benchPython(count = Infinity): Promise<Row[]> {
  const site = await serveTestSite(port);
  const { executablePath, args, env } = await findBrowser();
  const browser = await chromium.launch({
    args,
    ...(executablePath && { executablePath }),
    ...(env && { env }),
  });
  const rows: Row[] = [];
  try {
    const page = await browser.newPage({ baseURL: `http://localhost:${port}` });
    for (const loaded of (await loadKatas()).filter(hasPython).slice(0, count)) {
      const { slug, limits } = loaded.kata;
      const html = await (await page.request.get(`/katas/${slug}/python/`)).text();
      const data = JSON.parse(/id="kata-data">(.*?)<\/script>/.exec(html)?.[1] ?? '') as PageData;
      await openGradingPage(page);
      const stages = await bundleSuites(loaded);
      const request = { files: loaded.solution, stages, limits, stopAtFailure: true };
      const files = { ...data.starter, ...(await readPart(loaded, 'python', 'solution')) };
      const inPython = (count: number): Promise<Report> =>
        page.evaluate((input) => window.gradePython(input.data, input.request), {
          data,
          request: { ...request, files, stages: stages.slice(0, count) },
        });
      const first = await inPython(1);
      const typescript = await page.evaluate((input) => window.gradeInWorker(input), request);
      const python = await inPython(stages.length);
      rows.push({
        kata: slug,
        verdict: python.state,
        'first stage, s': secondsOf(first),
        'whole kata, s': secondsOf(python),
        'TypeScript, s': secondsOf(typescript),
        '× TypeScript': Number(((python.durationMs ?? NaN) / (typescript.durationMs ?? NaN)).toFixed(1)),
      });
    }
  } finally {
    await browser.close();
    site.close();
  }
  return rows;
}
