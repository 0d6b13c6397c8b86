import { strToU8, zipSync } from 'fflate';
import type { Files } from '../../../domain/files.ts';

/** Prefixes every path with `folder`. */
export const inFolder = (folder: string, files: Files): Files =>
  Object.fromEntries(Object.entries(files).map(([path, text]) => [`${folder}/${path}`, text]));

/** A zip archive with UTF-8 names and contents. Import this module lazily, to keep fflate out of the page's scripts. */
export function zip(files: Files, now: Date): Blob {
  const entries = Object.fromEntries(Object.entries(files).map(([path, text]) => [path, strToU8(text)]));
  return new Blob([zipSync(entries, { mtime: now }) as BlobPart], { type: 'application/zip' });
}
