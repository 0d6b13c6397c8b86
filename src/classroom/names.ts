import { basename, extname } from 'node:path';
import { personal } from './handed-in.ts';

/** Folders that say what is in them, not whose it is. */
const telling = /^(?:src|lib|code|starter|solutions?|submission|work|main)$/i;

/** The site's own name for an export of everything. */
const anonymous = /^lockstep-\d{4}-\d\d-\d\d$/;

/** What browsers put behind the name of a second download. */
const copy = / \(\d+\)$/;

/**
 * Whose a folder or file is, by its path. `slugs` are the names of katas, which say nothing of that; `top`, what the search
 * began at, is the answer if nothing is left.
 */
export function whose(path: string, top: string, slugs: ReadonlySet<string>): string {
  const parts = split(path).map((part) => part.replace(copy, ''));
  const learner = [top, ...parts].findLast((part) => personal.test(part));
  if (learner !== undefined) return learner.replace(personal, '');
  const names = parts.filter((part) => !slugs.has(part) && !anonymous.test(part));
  while (names.length > 0 && telling.test(names.at(-1) ?? '')) names.pop();
  return names.length > 0 ? names.join('/') : top.replace(copy, '');
}

/** For each path its shortest beginning that no other has: what lies deeper in a folder of one’s own says no more. */
export function ownFolders(paths: readonly string[]): Map<string, string> {
  const beginnings = (path: string): string[] =>
    split(path).map((_, index, parts) => parts.slice(0, index + 1).join('/'));
  const distinct = [...new Set(paths)];
  const counts = new Map<string, number>();
  for (const begin of distinct.flatMap(beginnings)) counts.set(begin, (counts.get(begin) ?? 0) + 1);
  return new Map(
    distinct.map((path) => [path, beginnings(path).find((one) => counts.get(one) === 1) ?? path]),
  );
}

const split = (path: string): string[] => path.split('/').filter((part) => part !== '');

/** A path without the ending of its file. */
export const withoutEnding = (path: string): string => path.slice(0, path.length - extname(path).length);

/** A file's name without its ending. */
export const stem = (path: string): string => withoutEnding(basename(path));
