import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, test as base, type FrameLocator, type Page } from '@playwright/test';
import { katasDir, loadKata } from '../../src/runner/loaders/katas/katas.ts';

const { solution } = await loadKata(`${katasDir}/percentiles`);

/** Opens a page of the course in a frame on another site. */
type Embed = (path: string, attributes?: string) => Promise<FrameLocator>;

const test = base.extend<{ embed: Embed }>({
  embed: async ({ page, baseURL }, use) => {
    let html = '';
    const lms = createServer((_, response) => response.setHeader('Content-Type', 'text/html').end(html));
    await new Promise<void>((resolve) => lms.listen(0, '127.0.0.1', resolve));
    const { port } = lms.address() as AddressInfo;
    await use(async (path, attributes = '') => {
      html = `<iframe width="800" height="600" src="${baseURL}${path}" ${attributes}></iframe>`;
      await page.goto(`http://127.0.0.1:${port}/`);
      return page.frameLocator('iframe');
    });
    lms.closeAllConnections();
    lms.close();
  },
});

/** Browsers differ in whether they block a frame's storage by default. This makes every one do so. */
async function blockFrameStorage(page: Page): Promise<void> {
  await page.addInitScript(() => {
    const deny = (): never => {
      throw new DOMException('Access is denied.', 'SecurityError');
    };
    for (const name of ['localStorage', 'sessionStorage']) Object.defineProperty(window, name, { get: deny });
    IDBFactory.prototype.open = deny;
  });
}

const lesson = '/lessons/thinking/percentiles/';
const warning = (frame: FrameLocator) => frame.getByText('Your work is not saved');
const press = (page: Page | FrameLocator, name: string) => page.getByRole('button', { name }).click();

async function openTab(page: Page, frame: FrameLocator): Promise<Page> {
  const opening = page.context().waitForEvent('page');
  await frame.getByRole('link', { name: 'Open in a new tab' }).click();
  return opening;
}

test('a kata that cannot save says so, and takes its code and passes to a tab @main', async ({
  page,
  embed,
}) => {
  await blockFrameStorage(page);
  const frame = await embed('/katas/percentiles/');
  await expect(warning(frame)).toBeInViewport();
  await expect(frame.locator('.wordmark')).toBeHidden();
  await frame.getByRole('tab', { name: 'Code', exact: true }).click();
  await frame.locator('.monaco-editor').first().click();
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.evaluate(
    (code) => navigator.clipboard.writeText(code),
    `// fromFrame\n${solution['percentiles.ts']}`,
  );
  await page.keyboard.press('ControlOrMeta+A');
  await page.keyboard.press('ControlOrMeta+V');
  await press(frame, 'Submit');
  await expect(frame.locator('.verdict')).toContainText('All 3 stages passed');

  const tab = await openTab(page, frame);
  await press(tab, 'Import and continue');
  await expect(tab.locator('.monaco-editor').first()).toContainText('fromFrame');
  await expect(tab.getByText('solved and hardened').first()).toBeVisible();
  await expect(tab.locator('.storage-banner')).toBeHidden();
  await tab.locator('.monaco-editor').first().click();
  await tab.keyboard.insertText('fromTab');
  await expect(tab.locator('.save-state')).toHaveText('Saved');
  await tab.close();

  const secondTab = await openTab(page, frame);
  await press(secondTab, 'Import and continue');
  await expect(secondTab.locator('.monaco-editor').first()).toContainText('fromTab');
});

test('an interview moves to a tab, whose home page then lists it', async ({ page, embed }) => {
  const path = '/challenges/pastebin/interview/';
  const frame = await embed(path);
  await press(frame, 'Start the interview');
  await frame.locator('.interview-clock').waitFor();
  const tab = await openTab(page, frame);
  await press(tab, 'Import and continue');
  await expect(tab.locator('.interview-clock')).toBeVisible();
  await tab.goto('/');
  await expect(tab.locator('[data-row=interviews]').getByRole('link')).toHaveAttribute('href', path);
});

test('without pop-ups, a link carries a quiz answer @gate', async ({ page, context, embed }) => {
  await blockFrameStorage(page);
  const frame = await embed(lesson, 'sandbox="allow-scripts allow-same-origin"');
  await frame.locator('.quiz-choice:not([data-right]) summary').first().click();
  await expect(warning(frame)).toBeInViewport();
  await frame.getByRole('link', { name: 'Open in a new tab' }).click();
  const address = await frame.getByRole('link', { name: 'this link to your work' }).getAttribute('href');

  const tab = await context.newPage();
  await tab.goto(address ?? '');
  await press(tab, 'Import and continue');
  await expect(tab).toHaveURL(lesson);
  await tab.goto('/cards/');
  await expect(tab.locator('.card-state')).toContainText('1 card left');
});

test('a sandbox in which nothing runs still offers a tab', async ({ page, embed }) => {
  const frame = await embed('/cards/', 'sandbox="allow-scripts allow-popups allow-popups-to-escape-sandbox"');
  await expect(frame.getByText('cannot run exercises or save work')).toBeInViewport();
  await expect(frame.locator('.reload-banner')).toBeHidden();
  await expect(await openTab(page, frame)).toHaveURL('/cards/');
});
