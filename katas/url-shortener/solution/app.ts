import { guardDependencies } from './dependencies';
import type { App, Env } from './env';
import { errorResponse, gone, HttpError, json, notFound, readBody } from './http';
import { Links, type Link } from './links';
import { createRateLimiter } from './rate-limit';
import { findUrlError, validateUrl } from './validation';

type Handler = (request: Request, code: string) => Promise<Response>;

/** A browser may cache a permanent redirect for at most a day. */
const MAX_AGE_SECONDS = 86_400;

/** A redirect's Cache-Control header. Without a max-age, a browser may cache a permanent one forever. */
function cacheControl({ redirect, expiresAt }: Link, now: number): string {
  if (redirect === 302 || redirect === 307) return 'no-store';
  const secondsLeft = expiresAt === null ? Infinity : Math.floor(Math.max(0, expiresAt - now) / 1_000);
  return `public, max-age=${Math.min(secondsLeft, MAX_AGE_SECONDS)}`;
}

function requireMethod({ method }: Request, allowed: string[]): void {
  if (allowed.includes(method)) return;
  const allow = allowed.join(', ');
  throw new HttpError(405, 'method-not-allowed', `Allowed methods: ${allow}.`, { allow });
}

/** Picks the handler for a request's method. Throws a 405. */
function handlerFor(request: Request, handlers: Record<string, Handler>): Handler {
  requireMethod(request, Object.keys(handlers));
  return handlers[request.method] as Handler;
}

/** A URL shortener as one function from request to response. */
export function createApp(env: Env): App {
  const { baseUrl, now } = env;
  const guarded = guardDependencies(env);
  const links = new Links(guarded);
  const enforceRateLimit = createRateLimiter(guarded);

  const create: Handler = async (request) => {
    await enforceRateLimit(request);
    const { code, link } = await links.create(await readBody(request));
    return json(201, describe(code, link, 0), { location: `${baseUrl}/api/links/${code}` });
  };

  const show: Handler = async (_request, code) => {
    const link = await links.read(code);
    return json(200, describe(code, link, await links.clicks(code)));
  };

  const update: Handler = async (request, code) => {
    const { url } = await readBody(request);
    const link = await links.update(code, { url: validateUrl(url, baseUrl) });
    return json(200, describe(code, link, await links.clicks(code)));
  };

  const remove: Handler = async (_request, code) => {
    await links.update(code, { deleted: true });
    return new Response(null, { status: 204, headers: { 'cache-control': 'no-store' } });
  };

  const visit: Handler = async (request, code) => {
    const link = await links.readCached(code);
    // Validate the target again, because the rules or `baseUrl` may have changed since it was stored.
    if (findUrlError(link.url, baseUrl)) throw gone();
    const preservesMethod = link.redirect === 307 || link.redirect === 308;
    if (!preservesMethod) requireMethod(request, ['GET', 'HEAD']);
    const headers = { location: link.url, 'cache-control': cacheControl(link, now()) };
    if (request.method === 'GET') await links.countClick(code);
    return new Response(null, { status: link.redirect, headers });
  };

  const describe = (code: string, { url, redirect, createdAt, expiresAt }: Link, clicks: number) => ({
    code,
    shortUrl: `${baseUrl}/${code}`,
    url,
    redirect,
    createdAt,
    expiresAt,
    clicks,
  });

  const route = async (request: Request): Promise<Response> => {
    const { pathname } = new URL(request.url);
    if (pathname === '/api/links') return handlerFor(request, { POST: create })(request, '');
    const [, apiPrefix, code] = /^(\/api\/links)?\/([\w-]+)$/.exec(pathname) ?? [];
    if (!code) throw notFound();
    if (!apiPrefix) return visit(request, code);
    return handlerFor(request, { GET: show, HEAD: show, PATCH: update, DELETE: remove })(request, code);
  };

  return {
    async fetch(request) {
      const response = await route(request).catch(errorResponse);
      return request.method === 'HEAD' ? new Response(null, response) : response;
    },
  };
}
