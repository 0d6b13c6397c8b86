import { defineMiddleware } from 'astro:middleware';
import { withPolicy } from './integrations/content-policy.ts';
import { rebase } from './loaders/rebase.ts';
import { leftOut, sitePlaces } from './loaders/site-places.ts';

/**
 * Leaves out the pages for which the course has nothing. Pages write addresses from the site's root; where it is served
 * below a path, they get that path here. A page as it is built also gets its Content-Security-Policy: while one develops,
 * Vite adds scripts of its own.
 */
export const onRequest = defineMiddleware(async ({ routePattern, url }, next) => {
  const place = (await sitePlaces()).find(({ href }) => `${routePattern}/`.startsWith(href));
  if (place?.isThere === false) return leftOut();
  const response = await next();
  const isPage = response.headers.get('Content-Type')?.startsWith('text/html') ?? false;
  if (!isPage || url.pathname.endsWith('/sandbox.html')) return response;
  const html = rebase(await response.text(), import.meta.env.BASE_URL);
  return new Response(import.meta.env.PROD ? withPolicy(html) : html, response);
});
