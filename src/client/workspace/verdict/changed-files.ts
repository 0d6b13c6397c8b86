import type { Files } from '../../../domain/files.ts';

/** A file in two versions; one that is on one side only is empty on the other. */
export interface ChangedFile {
  path: string;
  before: string;
  after: string;
}

/** The files that differ, in the order of their names; of two that are all alike, none. */
export function changedFiles(before: Files, after: Files): ChangedFile[] {
  const paths = [...new Set([...Object.keys(before), ...Object.keys(after)])].sort();
  return paths
    .map((path) => ({ path, before: before[path] ?? '', after: after[path] ?? '' }))
    .filter((file) => file.before !== file.after);
}
