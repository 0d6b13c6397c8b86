/** A file on this device. */
export interface KeptFile {
  url: string;
  read(): Promise<string>;
}

/** Whether an address has a hash in it, and so always means the same file. */
export const isHashed = (url: string): boolean => url.includes('/_astro/');

const nameOf = (url: string): string => decodeURIComponent(url.replace(/\?.*/, '').replace(/.*\//, ''));

/** Those of `others` that none of `roots` names, directly or through other files: mark and sweep. */
export async function unreachable<File extends KeptFile>(
  roots: readonly File[],
  others: readonly File[],
): Promise<File[]> {
  const unmarked = new Set(others.map(({ url }) => nameOf(url)));
  const marked = [...roots];
  for (const file of marked) {
    if (unmarked.size === 0) break;
    for (const word of new Set((await file.read()).split(/["'`/()?#]/))) {
      if (unmarked.delete(word)) marked.push(...others.filter(({ url }) => nameOf(url) === word));
    }
  }
  return others.filter(({ url }) => unmarked.has(nameOf(url)));
}

async function filesOf(name: string, scope: string): Promise<(KeptFile & { remove(): Promise<boolean> })[]> {
  const cache = await caches.open(name);
  const own = (await cache.keys()).filter(({ url }) => url.startsWith(`${scope}_astro/`) || !isHashed(url));
  return own.map((request) => ({
    url: request.url,
    read: async () => (await cache.match(request))?.text() ?? '',
    remove: () => cache.delete(request),
  }));
}

/**
 * Deletes from these caches what earlier versions of the site at `scope` have left, except what a kept page still needs.
 * `current` are the keys of this version's parts.
 */
export async function sweep(
  names: readonly string[],
  scope: string,
  current: ReadonlySet<string>,
): Promise<void> {
  const files = (await Promise.all(names.map((name) => filesOf(name, scope)))).flat();
  const roots = files.filter(({ url }) => current.has(url) || url.endsWith('/'));
  const old = files.filter(({ url }) => !current.has(url));
  const replaced = old.filter(({ url }) => url.includes('__WB_REVISION__') && !isHashed(url));
  const unused = await unreachable(
    roots,
    old.filter(({ url }) => isHashed(url)),
  );
  await Promise.all([...replaced, ...unused].map((file) => file.remove()));
}
