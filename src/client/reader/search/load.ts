import type { SearchRecord } from '../../../domain/search-record.ts';
import { once } from '../../../domain/once.ts';
import { fetchSiteJson } from '../../loading/fetch-file.ts';
import type { SearchIndex } from './search-index.ts';

/** Fetches what can be searched, once it is wanted; rejects if it is not to be had, and the next call tries again. */
export const loadSearchIndex = once(async (): Promise<SearchIndex> => {
  const [{ createSearchIndex }, records] = await Promise.all([
    import('./search-index.ts'),
    fetchSiteJson<SearchRecord[]>('search.json'),
  ]);
  return createSearchIndex(records);
});
