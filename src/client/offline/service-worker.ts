/**
 * The service worker: what was read or solved once opens without a network, and a tab that stays open for a week
 * finds the files it was built with. A new version waits until no page of the old one is open.
 */
import { cacheNames, clientsClaim, type RouteHandlerCallback } from 'workbox-core';
import { ExpirationPlugin } from 'workbox-expiration';
import { PrecacheController, type PrecacheEntry } from 'workbox-precaching';
import { registerRoute, setCatchHandler } from 'workbox-routing';
import { CacheFirst, NetworkFirst } from 'workbox-strategies';
import { siteBase } from '../../domain/address.ts';
import { cacheName } from '../../domain/storage-names.ts';
import { forEachLimit } from './for-each-limit.ts';
import { isolate, withoutOrigin } from './isolate.ts';
import { legacyEntries, migrateCache } from './legacy-cache.ts';
import { isHashed, sweep } from './sweep.ts';

/** Written in by the build: how many files the site has, and the parts of pages that load only when they are needed. */
declare const fileCount: number;
declare const parts: PrecacheEntry[];

declare function skipWaiting(): Promise<void>;
type LifecycleEvent = Event & { waitUntil(work: Promise<unknown>): void };

const plugins = [
  {
    // A host that is down is like a network that is gone.
    fetchDidSucceed: ({ response }: { response: Response }) =>
      response.status < 500 ? Promise.resolve(response) : Promise.reject(new Error(response.statusText)),
    cacheWillUpdate: ({ response }: { response: Response }) =>
      Promise.resolve(response.ok && !response.redirected ? response : null),
    // No address of the site has a query that the server reads.
    cacheKeyWillBeUsed: ({ request }: { request: Request }) =>
      Promise.resolve(request.url.replace(/[?#].*/, '')),
  },
  // Versions of files add up: the least used go, and all of them before what the learner wrote has no room.
  new ExpirationPlugin({ maxEntries: 4 * fileCount, purgeOnQuotaError: true }),
];
const matchOptions = { ignoreVary: true };
const newest = new NetworkFirst({ cacheName, networkTimeoutSeconds: 4, plugins, matchOptions });
const first = new CacheFirst({ cacheName, plugins, matchOptions });

const hashed = parts.map(({ url }) => new URL(url, location.href).href).filter(isHashed);
const precache = new PrecacheController();
precache.addToCacheList(parts.filter(({ url }) => !isHashed(url)));
addEventListener('install', (event) => (event as LifecycleEvent).waitUntil(install(event as LifecycleEvent)));
addEventListener('activate', (event) => {
  const current = new Set([...hashed, ...precache.getURLsToCacheKeys().values()]);
  const migrated = migrateCache();
  (event as LifecycleEvent).waitUntil(migrated);
  // Workbox would delete all parts of the version before, though pages that were read then need theirs. No page waits for this.
  void migrated.then(() => sweep([cacheNames.precache, cacheName], location.origin + siteBase, current));
});
// The first page, too, finds its parts in a tunnel.
clientsClaim();

async function install(event: LifecycleEvent): Promise<void> {
  await fetchParts();
  await precache.install(event);
  // A format 1 worker is replaced immediately: it cannot serve what new pages download for offline use.
  if ((await legacyEntries()).length > 0) await skipWaiting();
}

/** Workbox fetches one file after the other: on a train, half a minute in which nothing is kept. So it gets only those without a hash. */
async function fetchParts(): Promise<void> {
  const cache = await caches.open(cacheNames.precache);
  const kept = new Set((await cache.keys()).map(({ url }) => url));
  await forEachLimit(
    hashed.filter((url) => !kept.has(url)),
    (url) => cache.add(url),
  );
}

const answer: RouteHandlerCallback = async (asked) => {
  if (!isHashed(asked.url.href)) return newest.handle(asked);
  // In any cache: it may be a part of this version, of an earlier one, or of the one that waits.
  return (await caches.match(asked.url, matchOptions)) ?? first.handle(asked);
};

// Asked for only where the host's own cannot be used: see `src/grading/runtimes/worker/frame.ts`.
registerRoute(
  ({ url, request }) => /\/sandbox\.[^/]*html$/.test(url.pathname) && request.mode === 'navigate',
  async (asked) => withoutOrigin((await precache.matchPrecache(asked.url.pathname)) ?? (await answer(asked))),
);
// `no-store` asks for the host's answer and no other. An isolated page starts only Workers that are isolated, too.
registerRoute(
  ({ sameOrigin, request }) => sameOrigin && (request.cache !== 'no-store' || request.mode === 'navigate'),
  async (asked) => {
    const { mode, destination } = asked.request;
    return mode === 'navigate' || destination === 'worker' ? isolate(await answer(asked)) : answer(asked);
  },
);

setCatchHandler(async ({ request }) => {
  const page = request.mode === 'navigate' ? await precache.matchPrecache(`${siteBase}offline/`) : undefined;
  return page ? isolate(page) : Response.error();
});
