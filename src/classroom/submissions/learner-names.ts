import { basename, extname } from 'node:path';
import { learnerFolderSuffix } from './lms-file-names.ts';

/** Folders that say what is in them, not whose it is. */
const genericFolder = /^(?:src|lib|code|starter|solutions?|submission|work|main)$/i;

/** The site's own name for an export of everything. */
const defaultExportName = /^lockstep-\d{4}-\d\d-\d\d$/;

/** What browsers put behind the name of a second download. */
const browserSuffix = / \(\d+\)$/;

/**
 * Whose a folder or file is, by its path. `slugs` are the names of katas, which say nothing of that; `top`, what the search
 * began at, is the answer if nothing is left.
 */
export function learnerName(path: string, top: string, slugs: ReadonlySet<string>): string {
  const parts = split(path).map((part) => part.replace(browserSuffix, ''));
  const learner = [top, ...parts].findLast((part) => learnerFolderSuffix.test(part));
  if (learner !== undefined) return learner.replace(learnerFolderSuffix, '');
  const names = parts.filter((part) => !slugs.has(part) && !defaultExportName.test(part));
  while (names.length > 0 && genericFolder.test(names.at(-1) ?? '')) names.pop();
  return names.length > 0 ? names.join('/') : top.replace(browserSuffix, '');
}

/** For each path its shortest beginning that no other has: what lies deeper in a folder of one’s own says no more. */
export function uniquePrefixes(paths: readonly string[]): Map<string, string> {
  const prefixes = (path: string): string[] =>
    split(path).map((_, index, parts) => parts.slice(0, index + 1).join('/'));
  const distinct = [...new Set(paths)];
  const counts = new Map<string, number>();
  for (const prefix of distinct.flatMap(prefixes)) counts.set(prefix, (counts.get(prefix) ?? 0) + 1);
  return new Map(
    distinct.map((path) => [path, prefixes(path).find((prefix) => counts.get(prefix) === 1) ?? path]),
  );
}

const split = (path: string): string[] => path.split('/').filter((part) => part !== '');

/** A path without the ending of its file. */
export const withoutExtension = (path: string): string => path.slice(0, path.length - extname(path).length);

/** A file's name without its ending. */
export const stem = (path: string): string => withoutExtension(basename(path));
