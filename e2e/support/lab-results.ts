import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { expect } from '@playwright/test';
import { readDesigns } from '../../src/loaders/design-files.ts';
import { designAt } from '../../src/lab/model/change.ts';
import { measureRun } from '../../src/lab/engine/figure-api.ts';
import { siteFolder } from './serve.ts';

/**
 * Simulates every design in the lab's Worker and in Node, and compares the results. `page` is any browser's page of
 * the site.
 */
export async function expectSameResultsAsNode(page: {
  evaluate(script: string): Promise<unknown>;
}): Promise<void> {
  const file = (await readdir(join(siteFolder, '_astro'))).find((name) => name.startsWith('run-worker'));
  for (const design of (await readDesigns()).values()) {
    const run = { design: designAt(design, design.steps.length - 1, design.title), load: 2, requests: 2_000 };
    const inBrowser = await page.evaluate(`new Promise((resolve, reject) => {
      const worker = new Worker('/_astro/${String(file)}', { type: 'module' });
      worker.onmessage = ({ data }) => (worker.terminate(), resolve(JSON.stringify(data)));
      worker.onerror = reject;
      worker.postMessage(${JSON.stringify(run)});
    })`);
    expect(inBrowser, design.title).toBe(JSON.stringify({ trace: measureRun(run) }));
  }
}
