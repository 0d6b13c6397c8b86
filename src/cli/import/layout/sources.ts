/** Reads the source files of an exercise. All paths are absolute. */
import { existsSync, readdirSync, statSync } from 'node:fs';
import { dirname, join, sep } from 'node:path';
import type ts from 'typescript';
import { CourseError } from '../../../domain/course-error.ts';
import { isJunkFile } from '../../../domain/junk-files.ts';
import { readSourceFileSync } from '../../../loaders/files/read-source.ts';
import { findImports, type ImportSite } from '../convert/imports.ts';
import { isTestOrGroup } from '../convert/test-sites.ts';
import { outermost, parse } from '../syntax.ts';
import { isSourceName } from './names.ts';

export interface Source {
  text: string;
  tree: ts.SourceFile;
  imports: ImportSite[];
  hasTests: boolean;
  /** Why the file cannot be read. That matters only if the exercise uses it. */
  problem?: string;
}

const sourcesByText = new Map<string, Source>();

/** A missing file is empty. */
export function readSource(path: string): Source {
  try {
    const text = (readSourceFileSync(path) ?? '').replace(/^#!.*/, '');
    return /\.[cm]?[jt]sx?$/.test(path) ? analyse(text) : { ...analyse(''), text };
  } catch (error) {
    if (!(error instanceof CourseError)) throw error;
    return { ...analyse(''), problem: error.message };
  }
}

function analyse(text: string): Source {
  const known = sourcesByText.get(text);
  if (known) return known;
  const tree = parse(text);
  const source = {
    text,
    tree,
    imports: findImports(tree),
    hasTests: outermost(tree, isTestOrGroup).length > 0,
  };
  sourcesByText.set(text, source);
  return source;
}

export const isFile = (path: string): boolean => existsSync(path) && statSync(path).isFile();

export const isInside = (dir: string, path: string): boolean => path === dir || path.startsWith(dir + sep);

const isIgnored = (name: string): boolean =>
  /^(?:dist|coverage)$/.test(name) || (isJunkFile(name) && !/^\.(?:meta|solutions?)$/.test(name));

/** The files and folders in `dir`. Links to folders are left out, because they may form a cycle. */
export function childrenOf(dir: string): string[] {
  try {
    return readdirSync(dir, { withFileTypes: true })
      .filter((entry) => !isIgnored(entry.name) && (entry.isDirectory() || isFile(join(dir, entry.name))))
      .map(({ name }) => name)
      .sort((one, other) => one.localeCompare(other, 'en', { numeric: true }))
      .map((name) => join(dir, name));
  } catch (error) {
    // The search for a solution also passes folders of other users.
    if (/^(?:ENOENT|EACCES|EPERM)$/.test((error as NodeJS.ErrnoException).code ?? '')) return [];
    throw error;
  }
}

/** The source files in a folder at any depth, or the file itself. */
export const sourcesIn = (path: string): string[] =>
  isFile(path) ? [path].filter(isSourceName) : childrenOf(path).flatMap(sourcesIn);

/** `dir` and the folders above it, up to the root of its Git repository, but no more than `levels`. */
export function foldersAbove(dir: string, levels = 6): string[] {
  const isTop = levels === 0 || dirname(dir) === dir || existsSync(join(dir, '.git'));
  return isTop ? [dir] : [dir, ...foldersAbove(dirname(dir), levels - 1)];
}

/** The files with one of these names in and above `dir`, nearest first. */
export const findAbove = (dir: string, ...names: string[]): string[] =>
  foldersAbove(dir)
    .flatMap((folder) => names.map((name) => join(folder, name)))
    .filter(isFile);
