/** Finds exercises and their suites. A suite is recognised by its calls of `test` or `it`, whatever its name. */
import { dirname } from 'node:path';
import ts from 'typescript';
import { codeStatements } from '../convert/split-tests.ts';
import type { Finding } from '../finding.ts';
import { hasFunctions, hasModifier } from '../syntax.ts';
import { hasClearRole, hasSuiteSuffix, isJson, isSameTopic, isTestName, rankOf, topicOf } from './names.ts';
import { importedFiles, resolveImport } from './project.ts';
import { childrenOf, foldersAbove, isFile, isInside, readSource, sourcesIn } from './sources.ts';
import { findVersions, isSameCode } from './versions.ts';

/** An unreadable file with a suite's name counts, so that its problem is reported. */
export function testFilesIn(path: string): string[] {
  const files = sourcesIn(path).filter((file) => {
    const { hasTests, problem, imports } = readSource(file);
    return hasTests || (hasSuiteSuffix(file) && (problem !== undefined || imports.length > 0));
  });
  const imported = new Set(files.flatMap(importedFiles));
  return files.filter((file) => !imported.has(file) || hasGuardedTests(file));
}

const hasGuardedTests = (file: string): boolean => readSource(file).text.includes('import.meta.vitest');

/** Whether a file with tests also holds the code that they test. */
export function hasOwnCode(file: string): boolean {
  if (hasGuardedTests(file)) return true;
  if (!readSource(file).hasTests) return false;
  const { text, imports } = readSource(file);
  const code = codeStatements(text);
  const imported = importedFiles(file).filter((path) => !isJson(path));
  const hasMissingImport = imports.some(
    ({ specifier = '.', isErased }) =>
      specifier.startsWith('.') && !isErased && !resolveImport(file, specifier),
  );
  if (hasMissingImport || imported.some((path) => findVersions(path).all.length > 1)) return false;
  const codeOf = (path: string): string =>
    codeStatements(readSource(path).text)
      .map((node) => node.getText())
      .join('\n');
  if (findVersions(file).all.some((version) => !isSameCode(codeOf(version), codeOf(file)))) return true;
  if (imported.length === 0) return code.some(hasFunctions);
  return !isTestName(file) && code.some((node) => hasModifier(node, ts.SyntaxKind.ExportKeyword));
}

/** The exercises in `path`, at any depth: folders, and files that hold both code and tests. */
export function findExercises(path: string): string[] {
  const suites = withoutCopies(testFilesIn(path));
  return isFile(path) || suites.length === 0 ? [path] : exercisesAmong(suites, path);
}

function exercisesAmong(allSuites: readonly string[], dir: string): string[] {
  const suites = allSuites.filter((suite) => isInside(dir, suite));
  const own = suites.filter((suite) => dirname(suite) === dir);
  const isSeries =
    own.filter((suite) => !hasGuardedTests(suite) && hasOwnCode(suite)).length > Math.max(1, own.length / 2);
  const parts: string[] = [];
  const nested: string[] = [];
  for (const folder of childrenOf(dir)) {
    if (isFile(folder) || !suites.some((suite) => isInside(folder, suite))) continue;
    const inside = exercisesAmong(suites, folder);
    (isPartOfExercise(folder, inside, suites) ? parts : nested).push(...inside);
  }
  // A repository of exercises may also have tests of its own tools.
  const isCollection = isSeries || nested.filter(standsAlone).length > 1 || own.length + parts.length === 0;
  return isCollection ? [...own, ...parts, ...nested] : [dir];
}

const standsAlone = (exercise: string): boolean =>
  isFile(exercise) || childrenOf(exercise).some((path) => /[/\\](?:readme\.mdx?|\.meta)$/i.test(path));

/** Whether a folder such as `src/` or `test/` belongs to the one above it. `inside` are the exercises that it seems to hold. */
function isPartOfExercise(folder: string, inside: readonly string[], suites: readonly string[]): boolean {
  if (inside.some((exercise) => exercise !== folder && standsAlone(exercise))) return false;
  const hasUsualName =
    /[/\\](?:src|lib|_*(?:test|spec)s?_*)$/.test(folder) || (topicOf(folder) === '' && inside[0] === folder);
  return hasUsualName || sourcesIn(folder).every((file) => suites.includes(file) && !hasOwnCode(file));
}

/** Keeps one of the copies of each suite: the starter's, if that is among them. */
const withoutCopies = (suites: readonly string[]): string[] =>
  suites.filter((suite) => {
    const { starter = suite } = findVersions(suite);
    return starter === suite || !suites.includes(starter);
  });

/** The suites of the exercise in the file or folder `target`, and notes on those that were passed over. */
export function findSuites(target: string): { suites: string[]; notes: Finding[] } {
  const inside = testFilesIn(target);
  const all = inside.length > 0 ? inside : suitesOutside(target);
  const suites = withoutCopies(all);
  const copies = all.filter((file) => !suites.includes(file) && !hasOwnCode(file));
  const message =
    'Left out, because it is the solution’s copy of a suite. To use it instead, name it with `--tests`.';
  return { suites, notes: copies.map((file) => ({ file, message })) };
}

/** The nearest suites that import a version of the code in `target`. */
function suitesOutside(target: string): string[] {
  const code = new Set(sourcesIn(target).flatMap((file) => findVersions(file).all));
  const mayHaveSuites = (path: string): boolean =>
    isTestName(path) ||
    (hasClearRole(path) && rankOf(path) > 0 && [...code].some((file) => isInside(path, file)));
  for (const folder of foldersAbove(target, 4).slice(1)) {
    const candidates = childrenOf(folder).filter(mayHaveSuites).flatMap(testFilesIn);
    const suites = candidates.filter((suite) => importedFiles(suite).some((file) => code.has(file)));
    const namesakes = suites.filter((suite) => isSameTopic(suite, target));
    if (suites.length > 0) return isFile(target) && namesakes.length > 0 ? namesakes : suites;
  }
  return [];
}
