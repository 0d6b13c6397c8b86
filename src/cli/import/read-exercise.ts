import { existsSync } from 'node:fs';
import { basename, join, posix } from 'node:path';
import { requireJsonFile } from '../../loaders/files/data-file.ts';
import { readSourceFile } from '../../loaders/files/read-source.ts';
import { listFiles, listFolder } from '../../loaders/files/folder.ts';
import { displayPath } from '../../loaders/problems.ts';
import { CourseError } from '../../domain/course-error.ts';
import type { Files } from '../../domain/files.ts';
import { z } from '../../domain/zod.ts';

/**
 * An exercise written for Vitest or Jest. Paths are bare file names, because the files end up in one folder.
 */
export interface ImportedExercise {
  name: string;
  isJavaScript: boolean;
  /** The main file of the solution. */
  entry: string;
  tests: Files;
  /** The solved code that the tests import, directly or transitively. */
  solution: Files;
  /** The code that learners start with, if the exercise has it. */
  stub: Files | undefined;
  /** In Markdown. */
  instructions: string;
  /** A one-sentence summary. */
  blurb: string | undefined;
}

const testFile = /\.(?:test|spec)\.[cm]?[jt]sx?$/;
const sourceFile = /\.[cm]?[jt]sx?$/;

/** Folders that are part of an exercise, and not exercises themselves. */
const partOfExercise = /^(?:src|lib|tests?|specs?|__tests__)$/;

/** The fields that are used of Exercism's `.meta/config.json`. */
const configSchema = z.object({
  blurb: z.string().optional(),
  files: z.record(z.string(), z.array(z.string())).optional(),
});

const usualSolutions = ['proof.ci', 'exemplar'].flatMap((name) => [`.meta/${name}.ts`, `.meta/${name}.js`]);

/** The folders of the exercises in `dir`, at any depth. It is only `dir` if that is an exercise itself. */
export async function findExercises(dir: string): Promise<string[]> {
  const { files = [], folders = [] } = (await listFolder(dir)) ?? {};
  if (files.some((name) => testFile.test(name))) return [dir];
  const found: string[] = [];
  for (const folder of folders) {
    const inside = await findExercises(join(dir, folder));
    const hasOnlyTests =
      inside.length > 0 && (await sourcesIn(join(dir, folder))).every((path) => testFile.test(path));
    if (hasOnlyTests || (inside.length > 0 && partOfExercise.test(folder))) return [dir];
    found.push(...inside);
  }
  return found;
}

/** The paths of the source files below `dir`. An exercise may also have images and other files that are not text. */
const sourcesIn = async (dir: string): Promise<string[]> =>
  ((await listFiles(dir)) ?? []).filter((path) => sourceFile.test(path));

/**
 * Reads an exercise's tests, the code that they import, and its instructions from `.docs/` or a README.
 * Supports Exercism's layout, where the solution is in `.meta/`.
 */
export async function readExercise(dir: string): Promise<ImportedExercise> {
  if (!existsSync(dir))
    throw new CourseError(
      `There is no folder \`${displayPath(dir)}\``,
      'Pass the folder that contains the exercise.',
    );
  const read = (path: string): Promise<string | undefined> => readSourceFile(join(dir, path));
  const files: Record<string, string> = {};
  for (const path of await sourcesIn(dir)) files[path] = (await read(path)) ?? '';
  const tests = Object.keys(files).filter((path) => testFile.test(path));
  const code = importedBy(files, tests);
  const { blurb, files: listed = {} } = await readConfig(dir);
  const entry = [...(listed['solution'] ?? []), ...Object.keys(code)].find((path) => path in code);
  if (entry === undefined) {
    throw new CourseError(
      `\`${displayPath(dir)}\` has no tests that import code from the same folder`,
      'An exercise has a `*.test.ts` or `*.spec.js`, and the file that it tests.',
    );
  }
  const proofPath = [...(listed['example'] ?? []), ...(listed['exemplar'] ?? []), ...usualSolutions].find(
    (path) => existsSync(join(dir, path)),
  );
  // The proof takes the entry's place, and may import files that the tests do not.
  const proof = proofPath && (await read(proofPath))?.replace(/(from\s*['"])\.\.\//g, '$1./');
  const solution = proof === undefined ? code : importedBy({ ...files, [entry]: proof }, tests);
  const docs = await Promise.all(['.docs/introduction.md', '.docs/instructions.md'].map(read));
  const instructions = docs.filter((text) => text !== undefined).join('\n');
  return {
    name: basename(dir),
    isJavaScript: [entry, ...tests].some((path) => /jsx?$/.test(path)),
    entry: kataFileName(entry),
    tests: flatten(Object.fromEntries(tests.map((path) => [path, files[path] ?? '']))),
    solution: flatten(solution),
    stub: proof === undefined ? undefined : flatten({ ...solution, ...code }),
    instructions: instructions || ((await read('README.md')) ?? ''),
    blurb,
  };
}

async function readConfig(dir: string): Promise<z.infer<typeof configSchema>> {
  const path = '.meta/config.json';
  if (!existsSync(join(dir, path))) return {};
  return requireJsonFile(dir, path, configSchema, 'Fix or remove that file.');
}

/** The non-test files that `from` imports, directly or transitively. */
function importedBy(files: Files, from: readonly string[]): Files {
  const found: Record<string, string> = {};
  const pending = [...from];
  for (let path = pending.shift(); path !== undefined; path = pending.shift()) {
    for (const [, name = ''] of (files[path] ?? '').matchAll(relativeImport)) {
      const stem = stemOf(posix.join(posix.dirname(path), name));
      const next = Object.keys(files).find(
        (candidate) => stemOf(candidate) === stem && !testFile.test(candidate),
      );
      if (next === undefined || next in found) continue;
      found[next] = files[next] ?? '';
      pending.push(next);
    }
  }
  return found;
}

const relativeImport = /(?:from|import|require\()\s*['"](\.[^'"]+)['"]/g;
const stemOf = (path: string): string => path.replace(/\.[cm]?[jt]sx?$/, '');

/** A kata's files are `.ts` files whose names have no other dot than that of `.test`. */
const kataFileName = (path: string): string =>
  `${kataStem(path.replace(testFile, ''))}${testFile.test(path) ? '.test' : ''}.ts`;

const kataStem = (path: string): string => stemOf(posix.basename(path)).replace(/[^\w-]+/g, '-');

/** Moves all files into one folder, with a kata's file names, and rewrites their imports. */
const flatten = (files: Files): Files =>
  Object.fromEntries(
    Object.entries(files).map(([path, text]) => [
      kataFileName(path),
      text.replace(relativeImport, (whole, name: string) => whole.replace(name, `./${kataStem(name)}`)),
    ]),
  );
