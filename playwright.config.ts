import { defineConfig } from '@playwright/test';
import { findBrowser } from './e2e/support/browser.ts';
import { skipPrecacheCookie } from './e2e/support/serve.ts';

const { executablePath, args, env } = await findBrowser();
const port = Number(process.env['LOCKSTEP_TEST_PORT'] ?? 4391);

/** Browser tests against the built site, as a learner gets it. */
export default defineConfig({
  testDir: 'e2e',
  testMatch: '**/*.spec.ts',
  // `npm run test:slow` runs the tests that have `@slow` in their title, and `npm test` all others.
  projects: [
    { name: 'fast', grepInvert: /@slow/ },
    { name: 'slow', grep: /@slow/ },
  ],
  workers: 2,
  fullyParallel: true,
  // These limits only catch what hangs: they leave room for a busy machine.
  timeout: 120_000,
  expect: { timeout: 30_000 },
  // A test that passes only on a retry has a race, in the test or in the product.
  retries: 0,
  forbidOnly: Boolean(process.env['CI']),
  reporter: [['list']],
  outputDir: '.cache/e2e',
  use: {
    baseURL: `http://localhost:${String(port)}`,
    viewport: { width: 1280, height: 800 },
    // As on a published site. A test that blocks it says why.
    serviceWorkers: 'allow',
    // Only the test site's own server reads it: the hosts that tests start serve the service worker unchanged.
    storageState: {
      cookies: [
        {
          name: skipPrecacheCookie,
          value: '1',
          domain: 'localhost',
          path: '/',
          expires: -1,
          httpOnly: true,
          secure: false,
          sameSite: 'Lax',
        },
      ],
      origins: [],
    },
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
    // It builds the site first if the sources have changed, which can take minutes on a busy machine.
    timeout: 600_000,
    stdout: 'ignore',
  },
});
