/**
 * How many requests a second the lab's engine plays through five parts, whose calls all have time limits and retries: bundled
 * and in a Worker of Chromium, as on the site. Its memory is read in Node, which can tell.
 */
import { execFileSync } from 'node:child_process';
import { chromium } from '@playwright/test';
import { build } from 'esbuild';
import { findBrowser } from '../e2e/browser.ts';
import { checkDesign, type Design } from '../src/lab/index.ts';
import type { Way } from './lab-worker.ts';
import type { Row } from './main.ts';

const rounds = 7;
const call = { timeoutMs: 500, tries: 3 };

const design = checkDesign(
  {
    parts: {
      clients: { kind: 'clients', perSecond: 10_000, calls: [{ to: 'balancer', ...call }] },
      balancer: { kind: 'balancer', calls: [{ to: 'site', ...call }] },
      site: {
        kind: 'service',
        instances: 8,
        calls: [
          { to: 'cache', ...call },
          { to: 'store', when: 'miss', ...call },
        ],
      },
      cache: { kind: 'cache' },
      store: { kind: 'database' },
    },
  },
  'five parts',
);

const ways: Record<string, Way> = {
  'a million requests': { requests: 1_000_000 },
  'four million': { requests: 4_000_000 },
  'a million, overloaded': { requests: 1_000_000, load: 2 },
  'a million, own LRU cache': { requests: 1_000_000, ownCache: true },
};

export default async function benchLab(): Promise<Row[]> {
  const entryPoints = [`${import.meta.dirname}/lab-worker.ts`];
  const { outputFiles } = await build({ entryPoints, bundle: true, minify: true, write: false });
  const code = outputFiles[0]?.text ?? '';
  const browser = await chromium.launch(await findBrowser());
  try {
    const page = await browser.newPage();
    const rows: Row[] = [];
    for (const [what, way] of Object.entries(ways)) {
      const speed = await page.evaluate(playInWorker, { code, design, way, rounds });
      rows.push({ what, ...speed, 'peak MB in Node': peakMb(code, way) });
    }
    return rows;
  } finally {
    await browser.close();
  }
}

/** Runs in the page. The first round, in which the code is compiled, counts like the others. */
async function playInWorker(task: { code: string; design: Design; way: Way; rounds: number }): Promise<Row> {
  const worker = new Worker(URL.createObjectURL(new Blob([task.code])));
  const rates: number[] = [];
  let frames = 0;
  const countFrame = (): void => {
    frames += 1;
    if (rates.length < task.rounds) requestAnimationFrame(countFrame);
  };
  const start = performance.now();
  requestAnimationFrame(countFrame);
  while (rates.length < task.rounds) {
    const { data } = await new Promise<MessageEvent<{ sent: number; ms: number }>>((resolve, reject) => {
      worker.onmessage = resolve;
      worker.onerror = ({ message }) => reject(new Error(message));
      worker.postMessage({ design: task.design, way: task.way });
    });
    rates.push(Math.round((data.sent / data.ms) * 1_000));
  }
  worker.terminate();
  return {
    'requests/s, median': rates.toSorted((a, b) => a - b)[Math.floor(rates.length / 2)] ?? NaN,
    least: Math.min(...rates),
    most: Math.max(...rates),
    'frames/s': Math.round((frames / (performance.now() - start)) * 1_000),
  };
}

/** The most memory of a process that runs the Worker's code once. */
function peakMb(code: string, way: Way): number {
  const input = `
    globalThis.addEventListener = (_, listen) => listen(${JSON.stringify({ data: { design, way } })});
    globalThis.postMessage = () => process.stdout.write(String(process.resourceUsage().maxRSS));
    ${code}`;
  return Math.round(Number(execFileSync(process.execPath, { input, encoding: 'utf8' })) / 1_024);
}
