import type { Page } from '@playwright/test';

/**
 * Points pages at the WebContainer host at `origin` instead of StackBlitz's, and allows it in their content security
 * policy. Any port is allowed, because each server in a container has its own.
 */
export async function routeToStandIn(page: Page, origin: string): Promise<void> {
  // A page that a test fulfils counts as public, and needs this permission to reach the local machine.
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
