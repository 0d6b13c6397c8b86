import { request as httpRequest } from 'node:http';
import { expect } from '@playwright/test';
import type { Fixture } from '../support/webcontainer-host/fixture/in-page.ts';
import { apiKey } from '../support/webcontainer-host/fixture/site.ts';
import { requestFor, submissions } from '../support/webcontainer-host/fixture/submissions.ts';
import { test } from '../support/webcontainer-host/fixture/test.ts';
import { startWebContainerHost } from '../support/webcontainer-host/host.ts';

declare const fixture: Fixture;

test('loads nothing where the page is not cross-origin isolated', async ({ containerPage, site }) => {
  await containerPage.open({}, '/plain');
  expect(site.requests()).toContain('/plain');
  expect(await containerPage.boot()).toMatchObject({
    state: 'failed',
    reason: expect.stringContaining('cross-origin isolation'),
    canRetry: false,
  });
  expect(site.requests()).toEqual([]);
  expect(await containerPage.frames()).toBe(0);
});

test('reports an unreachable host long before the timeout', async ({ containerPage }) => {
  const closedHost = await startWebContainerHost();
  await closedHost.close();
  await containerPage.openWithHost(closedHost.origin);
  expect(await containerPage.boot(300_000)).toMatchObject({
    state: 'failed',
    reason: expect.stringContaining('could not be reached'),
    canRetry: true,
  });
  expect(await containerPage.frames()).toBe(0);
});

test('boots on a retry when the network is back', async ({ containerPage, page }) => {
  await containerPage.open();
  await page.route('**/headless?*', (route) => route.abort('internetdisconnected'));
  expect(await containerPage.boot()).toMatchObject({
    state: 'failed',
    reason: expect.stringContaining('could not be reached'),
  });
  await page.unroute('**/headless?*');
  expect(await containerPage.boot()).toEqual({ state: 'ready' });
  expect((await containerPage.grade(requestFor(submissions.passing))).state).toBe('passed');
});

test('boots a second container with the site’s API key', async ({ containerPage, page }) => {
  const keys: (string | null)[] = [];
  page.on('request', (request) => {
    const { pathname, searchParams } = new URL(request.url());
    if (pathname === '/headless') keys.push(searchParams.get('client_id'));
  });
  await containerPage.open({ killsLoops: false });
  expect(await containerPage.boot()).toEqual({ state: 'ready' });
  // A container that cannot kill this loop is replaced.
  await containerPage.grade(requestFor(submissions.looping));
  await page.evaluate(() => fixture.waitForStatus('booting', 2));
  expect(await containerPage.boot()).toEqual({ state: 'ready' });
  expect(new Set(keys)).toEqual(new Set([apiKey]));
});

test('times out on a host that never responds', async ({ containerPage }) => {
  await containerPage.open({ behaviour: 'silent' });
  const status = await containerPage.boot(3_000);
  expect(status).toMatchObject({
    state: 'failed',
    reason: expect.stringContaining('did not start in time'),
    canRetry: true,
  });
  expect(status).toHaveProperty('reason', expect.stringContaining('3 s'));
  expect(await containerPage.frames()).toBe(0);
});

test('reports why the host rejected the boot @gate', async ({ containerPage }) => {
  await containerPage.open({ behaviour: 'rejecting' });
  const status = await containerPage.boot();
  expect(status).toMatchObject({
    state: 'failed',
    reason: expect.stringContaining('failed to start'),
    canRetry: false,
  });
  expect(status).toHaveProperty('reason', expect.stringContaining('Unable to create more instances'));
  expect(await containerPage.frames()).toBe(0);
});

test('reports a missing engine', async ({ containerPage, page }) => {
  await containerPage.open();
  await page.route('**/engine/node.js', (route) => route.fulfill({ status: 404 }));
  expect(await containerPage.boot()).toMatchObject({
    state: 'failed',
    reason: expect.stringContaining('could not be loaded from this site'),
    canRetry: true,
  });
  expect(await containerPage.frames()).toBe(0);
});

test('reports a smoke test that does not run in the container @gate', async ({ containerPage, page }) => {
  const host = await containerPage.open();
  await page.route('**/engine/node.js', (route) =>
    route.fulfill({ body: 'console.log("no"); process.exit(3);' }),
  );
  const status = await containerPage.boot();
  expect(status).toEqual({
    state: 'ready',
    gradingProblem: expect.stringContaining('exited with code 3: no'),
  });
  await expect.poll(host.containers).toMatchObject([{ processes: 0 }]);
});

test('finds the fault of a container that loses timers', async ({ containerPage }) => {
  await containerPage.open({ fault: () => 'loses-timers' });
  expect(await containerPage.boot()).toMatchObject({
    state: 'ready',
    gradingProblem: expect.stringContaining('awaits a timer'),
  });
});

for (const fault of ['loses-locations', 'loses-rejections'] as const) {
  test(`accepts a container that ${fault.replace('-', ' ')}`, async ({ containerPage }) => {
    await containerPage.open({ fault: () => fault });
    expect(await containerPage.boot()).toEqual({ state: 'ready' });
  });
}

test('the stand-in host rejects requests with another Host or Origin header', async () => {
  const host = await startWebContainerHost({ bootMs: 0 });
  const { port } = new URL(host.origin);
  const statusOf = (headers: Record<string, string>): Promise<number | undefined> =>
    new Promise((resolve, reject) => {
      const options = { host: '127.0.0.1', port, path: '/build', method: 'POST', headers };
      const request = httpRequest(options, (response) => resolve(response.resume().statusCode));
      request.on('error', reject).end('{}');
    });
  expect(await statusOf({ host: `localhost:${port}`, origin: host.origin })).toBe(403);
  expect(await statusOf({ origin: 'http://127.0.0.1:1' })).toBe(403);
  expect(await statusOf({ origin: host.origin })).toBe(200);
  await host.close();
});
