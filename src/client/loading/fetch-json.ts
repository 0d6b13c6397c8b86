import { siteAddress } from '../../domain/address.ts';
import { fetchFile } from './fetch-file.ts';

/** Fetches one of the site's own JSON files; `path` is relative to the site's base. Rejects with a sentence that can be shown. */
export async function fetchSiteJson<T>(path: string, options?: RequestInit): Promise<T> {
  const file = await fetchFile(siteAddress(path), options);
  return JSON.parse(await file.text()) as T;
}
