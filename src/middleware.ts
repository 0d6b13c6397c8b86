import { defineMiddleware } from 'astro:middleware';
import { withPolicy } from './integrations/content-policy.ts';
import { rebase } from './loaders/rebase.ts';
import { leftOut, sitePlaces } from './loaders/site-places.ts';

/**
 * Omits sections without content, adds the site's base path to root-relative URLs, and adds the Content Security
 * Policy. The dev server gets no policy, because Vite injects its own scripts.
 */
export const onRequest = defineMiddleware(async ({ routePattern, url }, next) => {
  const section = (await sitePlaces()).find(({ href }) => `${routePattern}/`.startsWith(href));
  if (section?.hasContent === false) return leftOut();
  const response = await next();
  const isPage = response.headers.get('Content-Type')?.startsWith('text/html') ?? false;
  if (!isPage || url.pathname.endsWith('/sandbox.html')) return response;
  const html = rebase(await response.text(), import.meta.env.BASE_URL);
  return new Response(import.meta.env.PROD ? withPolicy(html) : html, response);
});
