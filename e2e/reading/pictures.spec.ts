// Takes the pictures of the product for the home page and the README. Only `npm run pictures` keeps them.
import { mkdir, writeFile } from 'node:fs/promises';
import { expect, test, type Page } from '@playwright/test';
import { katasDir, loadKata } from '../../src/runner/loaders/katas/katas.ts';
import { designStatus } from '../support/pages/challenge-page.ts';
import { showTab } from '../support/pages/design-editor.ts';
import { press } from '../support/pages/interview-page.ts';
import { importCode, openKata, submit } from '../support/pages/kata-page.ts';
import { programButton, programs, programVerdict } from '../support/samples/programs.ts';

const devices = { laptop: { width: 1280, height: 780 }, phone: { width: 390, height: 700 } };

/** A picture leaves out the site's header, so the window must be that much taller. Returns the header's height. */
async function fitWindow(page: Page, { width, height }: typeof devices.laptop): Promise<number> {
  await page.setViewportSize({ width, height });
  const headerHeight = await page
    .locator('.site-header')
    .evaluate((header: HTMLElement) => header.offsetHeight);
  await page.setViewportSize({ width, height: height + headerHeight });
  return headerHeight;
}

async function openSolved(page: Page, slug: string): Promise<void> {
  const { solution } = await loadKata(`${katasDir}/${slug}`);
  await openKata(page, slug);
  await importCode(page, { kata: slug, language: 'typescript' }, solution);
  await submit(page);
  await openKata(page, slug, '?picture#program');
}

/** Each brings the page into the state that its picture shows, on a laptop. */
const scenes: Record<string, (page: Page) => Promise<void>> = {
  async failure(page) {
    const { impostors } = await loadKata(`${katasDir}/lru-cache`);
    const files = impostors.find(({ name }) => name === 'get-only-sets-again')?.files ?? {};
    await openKata(page);
    // No WebContainer can start in a test, and the note about that would cover the failure.
    await page.getByRole('button', { name: 'Turn it off' }).click();
    await importCode(page, { kata: 'lru-cache', language: 'typescript' }, files);
    await page.reload();
    await page.locator('.monaco-editor .view-line').first().waitFor();
    // The first Submit celebrates stage 1.
    await submit(page);
    await submit(page);
    await expect(page.locator('.failure:visible').first()).toBeVisible();
  },
  async program(page) {
    await openSolved(page, 'hash-ring');
    await programButton(page, programs['hash-ring'].button).click();
    await expect(programVerdict(page, 'held')).toContainText(programs['hash-ring'].held);
  },
  async database(page) {
    await openSolved(page, 'kv-store');
    // The client counts for a while first.
    await page.waitForTimeout(8_000);
    await programButton(page, 'Kill the leader').click();
    await expect(programVerdict(page, 'held')).toContainText('You killed');
  },
  async canvas(page) {
    await page.goto('/challenges/blog/');
    await expect(designStatus(page)).toContainText('Bottleneck: Database');
  },
  async interview(page) {
    await page.goto('/challenges/pastebin/interview/');
    await press(page, 'Start the interview');
    await page.getByRole('button', { name: /^How many pastes are written/ }).click();
    await page.getByRole('button', { name: /^How large is a paste/ }).click();
    await expect(page.getByText('About 10 kB on average')).toBeVisible();
  },
};

test.use({ viewport: devices.laptop, deviceScaleFactor: 1.5 });

for (const [name, stage] of Object.entries(scenes)) {
  test(`the picture “${name}” can be taken`, async ({ page }, info) => {
    const isKept = process.env['npm_lifecycle_event'] === 'pictures';
    const folder = isKept ? 'content/widgets/tour/pictures' : info.outputPath();
    await mkdir(folder, { recursive: true });
    await stage(page);
    await fitWindow(page, devices.laptop);
    if (isKept && name === 'program') await page.screenshot({ path: 'public/lockstep.png', scale: 'css' });
    // Playwright cannot write WebP.
    const session = await page.context().newCDPSession(page);
    for (const [device, size] of Object.entries(devices)) {
      const headerHeight = await fitWindow(page, size);
      if (name === 'canvas' && device === 'phone') await showTab(page, 'Diagram');
      for (const colorScheme of ['light', 'dark'] as const) {
        await page.emulateMedia({ colorScheme });
        // The editor and the canvas draw themselves again.
        await page.waitForTimeout(1_000);
        const clip = { x: 0, y: headerHeight, ...size, scale: 1.5 };
        const { data } = await session.send('Page.captureScreenshot', { format: 'webp', quality: 75, clip });
        await writeFile(`${folder}/${name}-${device}-${colorScheme}.webp`, data, 'base64');
      }
    }
  });
}
