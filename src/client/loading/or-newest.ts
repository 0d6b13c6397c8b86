import { siteAddress } from '../../domain/address.ts';
import { listName, type SiteFile } from '../../domain/site-file.ts';
import { isGone } from './fetch-file.ts';
import { fetchSiteJson } from './fetch-json.ts';
import { fetchThen } from './fetch-modules.ts';

/**
 * Calls `load`, which imports the module `name` (its file, without `.ts`). If a deployment has removed its files, gives the
 * host's present version of it, whole. So such a module shares no state with the page, and one whose exports no longer fit
 * older pages needs a new name.
 */
export async function orNewest<Module>(name: string, load: () => Promise<Module>): Promise<Module> {
  try {
    return await load();
  } catch (error) {
    const url = isGone(error) && (await findNewest(name));
    if (!url) throw error;
    return fetchThen(url, location.href, () => import(/* @vite-ignore */ url) as Promise<Module>);
  }
}

async function findNewest(name: string): Promise<string | undefined> {
  const files = await fetchSiteJson<SiteFile[]>(listName, { cache: 'no-store' });
  const start = siteAddress(`/_astro/${name}.`);
  const [found, other] = files.filter(({ url }) => url.startsWith(start) && url.endsWith('.js'));
  return found && !other ? found.url : undefined;
}
