import type { Page } from '@playwright/test';

/**
 * Has pages look for WebContainers at `origin`, in place of StackBlitz's hosts, which their policy names. Servers in a
 * container have ports of their own.
 */
export async function standIn(page: Page, origin: string): Promise<void> {
  // A page that a test answers itself counts as one from the internet, which may not ask this machine.
  await page.context().grantPermissions(['local-network-access']);
  await page.addInitScript((host) => {
    Object.assign(globalThis, { WEBCONTAINER_API_IFRAME_URL: host });
  }, origin);
  const anyPort = origin.replace(/:\d+$/, '') + ':*';
  await page.route('**/*', async (route, request) => {
    if (!request.isNavigationRequest() || request.frame() !== page.mainFrame()) return route.fallback();
    const response = await route.fetch();
    const html = (await response.text()).replaceAll('https://stackblitz.com ', `${anyPort} `);
    return route.fulfill({ response, body: html });
  });
}
