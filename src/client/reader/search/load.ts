import type { SearchRecord } from '../../../domain/search-record.ts';
import { once } from '../../../domain/once.ts';
import { fetchSiteJson } from '../../loading/fetch-file.ts';
import type { Finder } from './finder.ts';

/** Fetches what can be searched, once it is wanted; rejects if it is not to be had, and the next call tries again. */
export const loadFinder = once(async (): Promise<Finder> => {
  const [{ createFinder }, records] = await Promise.all([
    import('./finder.ts'),
    fetchSiteJson<SearchRecord[]>('search.json'),
  ]);
  return createFinder(records);
});
