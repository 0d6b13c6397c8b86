import { basename, posix } from 'node:path';
import { readAuthorFile } from '../../loaders/files/read-source.ts';
import { readFiles } from '../../loaders/files/folder.ts';
import { shown } from '../../loaders/problems.ts';
import { CourseError } from '../../domain/course-error.ts';
import type { Files } from '../../domain/files.ts';

/** An exercise as somebody keeps it for Vitest or Jest. All paths are file names: they come to lie in one folder. */
export interface Exercise {
  name: string;
  tests: Files;
  /** What the tests import, and what that imports, solved. */
  solution: Files;
  /** The same as learners get it, where it differs. */
  stub: Files | undefined;
  /** What is asked, in Markdown. */
  instructions: string;
  /** One sentence on it, if it has one. */
  blurb: string | undefined;
}

const testFile = /\.(?:test|spec)\.[cm]?[jt]sx?$/;

/**
 * Reads the folder of an exercise: tests, the code that they import, and what is asked, in `.docs/` or a README. The
 * layout of Exercism's tracks is known, where the solution is in `.meta/`.
 */
export async function readExercise(dir: string): Promise<Exercise> {
  const files = await readFiles(dir);
  if (!files)
    throw new CourseError(`There is no folder \`${shown(dir)}\``, 'Name the folder of an exercise.');
  const tests = Object.keys(files).filter((path) => testFile.test(path));
  const code = importedBy(files, tests);
  const [entry] = Object.keys(code);
  if (entry === undefined) {
    throw new CourseError(
      `\`${shown(dir)}\` has no tests that import code beside them`,
      'An exercise has a `*.test.ts` and the file that it tests.',
    );
  }
  // Names that begin with a dot are not listed: what is in these folders is asked for by name.
  const read = (path: string): Promise<string | undefined> => readAuthorFile(posix.join(dir, path));
  const proof = (await read('.meta/proof.ci.ts')) ?? (await read('.meta/exemplar.ts'));
  const config = JSON.parse((await read('.meta/config.json')) ?? '{}') as { blurb?: string };
  const docs = await Promise.all(['.docs/introduction.md', '.docs/instructions.md'].map(read));
  const instructions = docs.filter((text) => text !== undefined).join('\n');
  return {
    name: basename(dir),
    tests: flatten(Object.fromEntries(tests.map((path) => [path, files[path] ?? '']))),
    solution: flatten(proof === undefined ? code : { ...code, [entry]: proof }),
    stub: proof === undefined ? undefined : flatten(code),
    instructions: instructions || (files['README.md'] ?? ''),
    blurb: config.blurb,
  };
}

/** The files that these import, at once or by way of others, without the ones that hold tests. */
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

/** Puts all files into one folder, under names that a kata has. */
const flatten = (files: Files): Files =>
  Object.fromEntries(
    Object.entries(files).map(([path, text]) => [
      basename(path)
        .replace(/\.spec\./, '.test.')
        .replace(/\.[cm]?[jt]sx?$/, '.ts'),
      text.replace(relativeImport, (whole, name: string) =>
        whole.replace(name, `./${stemOf(posix.basename(name))}`),
      ),
    ]),
  );
