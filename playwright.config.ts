import { defineConfig } from '@playwright/test';
import { findBrowser } from './e2e/support/browser.ts';

const { executablePath, args, env } = await findBrowser();
const port = Number(process.env['LOCKSTEP_TEST_PORT'] ?? 4391);

/** Browser journeys against the built site, as a learner gets it. */
export default defineConfig({
  testDir: 'e2e',
  testMatch: '**/*.spec.ts',
  workers: 2,
  timeout: 60_000,
  expect: { timeout: 10_000 },
  forbidOnly: Boolean(process.env['CI']),
  // A machine that does other work as well may starve a browser: what passes at the second try is listed as flaky.
  retries: 1,
  reporter: [['list']],
  outputDir: '.cache/e2e',
  use: {
    baseURL: `http://localhost:${String(port)}`,
    viewport: { width: 1280, height: 800 },
    // As on a published site. A test that blocks it says why.
    serviceWorkers: 'allow',
    launchOptions: {
      args,
      ...(executablePath && { executablePath }),
      ...(env && { env: { ...process.env, ...env } }),
    },
  },
  webServer: {
    command: `node e2e/support/serve.ts ${String(port)}`,
    url: `http://localhost:${String(port)}`,
    reuseExistingServer: false,
    // It builds the site first: a minute or two on two cores, several on busy ones.
    timeout: 600_000,
    stdout: 'ignore',
  },
});
