import { siteAddress, siteBase } from '../../domain/address.ts';
import { listName, type SiteFile } from '../../domain/site-file.ts';
import { cacheName } from '../../domain/storage-names.ts';
import { forEachLimit } from './for-each-limit.ts';
import { isHashed } from './sweep.ts';

/** The list of the files that were kept when the whole course was: the sign that it is, and of what is old. */
const keptList = 'kept.json';

/** Where files wait until all of their version have come. */
const stagingName = `lockstep-staging:${siteBase}`;
const stagingKey = ({ url, revision }: SiteFile): string => `${url}?${revision}`;

/** The host's own answer: the service worker, which might give an old one, lets `no-store` pass. */
async function fetchNewest(url: string, signal?: AbortSignal): Promise<Response> {
  const response = await fetch(url, { cache: 'no-store', ...(signal && { signal }) });
  if (!response.ok) throw new Error(`${url} answered ${String(response.status)}`);
  return response;
}

async function keptFiles(cache: Cache): Promise<SiteFile[] | undefined> {
  const list = await cache.match(siteAddress(keptList));
  return list && ((await list.json()) as SiteFile[]);
}

/** Whether the whole course is on this device. */
export async function isCourseKept(): Promise<boolean> {
  return Boolean(await keptFiles(await caches.open(cacheName)));
}

/** How much there is to fetch for the whole course, in bytes before compression. */
export async function courseSize(): Promise<number> {
  return (await missing(await caches.open(cacheName))).files.reduce((sum, { bytes }) => sum + bytes, 0);
}

async function missing(cache: Cache): Promise<{ list: SiteFile[]; files: SiteFile[] }> {
  const list = (await (await fetchNewest(siteAddress(listName))).json()) as SiteFile[];
  const old = new Map((await keptFiles(cache))?.map(({ url, revision }) => [url, revision]));
  return { list, files: list.filter(({ url, revision }) => old.get(url) !== revision) };
}

/**
 * Fetches every file of the site that is not here in its newest version. `onProgress` hears how much has come, from 0
 * to 1. Nothing is replaced before all has come; if it breaks off, the next call goes on from there.
 */
export async function keepCourse(onProgress: (share: number) => void, signal?: AbortSignal): Promise<void> {
  await navigator.locks.request(stagingName, { ...(signal && { signal }) }, async () => {
    const [cache, staging] = await Promise.all([caches.open(cacheName), caches.open(stagingName)]);
    const { list, files } = await missing(cache);
    const total = files.reduce((sum, { bytes }) => sum + bytes, 0);
    let done = 0;
    await forEachLimit(files, async (file) => {
      await stage(file, staging, signal);
      onProgress((done += file.bytes) / total);
    });
    // Scripts before the pages that name them, as the tab may be closed meanwhile.
    const inOrder = files.toSorted((a, b) => Number(isHashed(b.url)) - Number(isHashed(a.url)));
    await forEachLimit(inOrder, async (file) => {
      const staged = await staging.match(stagingKey(file));
      if (staged) await cache.put(file.url, staged);
    });
    await cache.put(siteAddress(keptList), Response.json(list));
    await caches.delete(stagingName);
  });
}

async function stage(file: SiteFile, staging: Cache, signal: AbortSignal | undefined): Promise<void> {
  const isHere = isHashed(file.url) && (await caches.match(file.url, { ignoreVary: true }));
  if (isHere || (await staging.match(stagingKey(file)))) return;
  await staging.put(stagingKey(file), await fetchNewest(file.url, signal));
}

/** Brings a kept course up to date after the site has changed; does nothing where it is not kept. */
export async function refreshCourse(): Promise<void> {
  if (!(await isCourseKept())) return;
  await keepCourse(() => undefined).catch(() => undefined); // without a network, the next page tries again
}

/** Takes all pages and files from this device. What the reader wrote is kept elsewhere, and stays. */
export const forgetCourse = (): Promise<unknown> =>
  Promise.all([caches.delete(cacheName), caches.delete(stagingName)]);

/** The pages that open without a network, by title. */
export async function keptPages(): Promise<{ path: string; title: string }[]> {
  const cache = await caches.open(cacheName);
  const urls = (await cache.keys()).map(({ url }) => url).filter((url) => url.endsWith('/'));
  const pages = urls.map(async (url) => {
    const [, title = url] = /<title>([^<]*)/.exec((await (await cache.match(url))?.text()) ?? '') ?? [];
    return { path: new URL(url).pathname, title: title.replace(/ · [^·]*$/, '').replaceAll('&#39;', "'") };
  });
  const found = await Promise.all(pages);
  return found
    .filter(({ path }) => path.startsWith(siteBase))
    .toSorted((a, b) => a.title.localeCompare(b.title));
}
