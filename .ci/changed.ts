// Chooses the checks for `npm run test:changed`.
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync, statSync } from 'node:fs';
import { matchesGlob, relative } from 'node:path';
import { toPosixPath } from '../src/domain/text.ts';
import { cspell, inBackground, lockstep, prettier, solutions, spelledFiles } from './parts.ts';
import type { Part } from './part.ts';
import { filesReaching, findImporters, isSlow, testsReaching, type Importers } from './reaching-tests.ts';

/** How many of the test files that reach a file are run. Nearly all of them reach the lowest layers. */
const nearest = { unit: 30, slow: 3 };

/** The proofs of all exercises, which take minutes. Whatever `entry` loads can change their result. */
const wholeProofs = [
  { name: 'every-kata', entry: 'src/checks/kata/check-kata.ts', commands: [`${lockstep} kata check`] },
  {
    name: 'every-challenge',
    entry: 'src/cli/challenge/check-command.ts',
    commands: [`${lockstep} challenge check --strict`],
  },
];

/** The script that runs a kata's suites. It includes the kit. */
const kataEngine = 'src/grading/engine/node-main.ts';

export interface Plan {
  parts: Part[];
  /** The checks that the files also affect, which only `--all` runs. */
  leftOut: string[];
  /** The components and style sheets that only a browser can test. */
  views: string[];
  /** The other source files that no test reaches. */
  untested: string[];
}

const git = (...args: string[]): string[] =>
  execFileSync('git', args, { encoding: 'utf8' }).split('\0').filter(Boolean);

const untracked = ['ls-files', '-z', '--others', '--exclude-standard'];
const read = (file: string): string => readFileSync(file, 'utf8');

export const filesIn = (folder: string): string[] =>
  git(...untracked, '--cached', '--', folder).filter(existsSync);

export const readImporters = (): Importers => findImporters(filesIn('.'), read);

/** The files in `paths`, which may be folders, or else those that differ from the last commit. */
export function changedFiles(paths: readonly string[]): string[] {
  if (paths.length === 0)
    return [...git('diff', '-z', '--name-only', '--no-renames', 'HEAD'), ...git(...untracked)];
  const missing = paths.find((path) => !existsSync(path));
  if (missing !== undefined) throw new Error(`There is no file or folder \`${missing}\`.`);
  return paths.flatMap((path) =>
    statSync(path).isFile() ? toPosixPath(relative('.', path)) : filesIn(path),
  );
}

/** The test files that are most likely to notice a mistake in a file, the quick ones first. */
export function nearestTests(file: string, importers: Importers): string[] {
  const tests = testsReaching(file, importers);
  const unit = tests.filter((test) => !isSlow(test));
  const slow = tests.filter(isSlow).filter((test) => layerOf(test) === layerOf(file) || unit.length === 0);
  return [...unit.slice(0, nearest.unit), ...slow.slice(0, nearest.slow)];
}

const layerOf = (file: string): string => file.split('/', 2).join('/');

/** The checks for these files, which may have been deleted. With `isWhole`, every check that they affect. */
export function planFor(files: readonly string[], importers: Importers, isWhole = false): Plan {
  const reaching = new Set(files.flatMap((file) => testsReaching(file, importers)).filter(existsSync));
  const tests = isWhole
    ? reaching
    : new Set(files.flatMap((file) => nearestTests(file, importers)).filter(existsSync));
  const affected = new Set(files.flatMap((file) => [...filesReaching(file, importers)]));
  const proofs = wholeProofs.filter(({ entry }) => affected.has(entry));
  const quickProofs = affected.has(kataEngine) ? [solutions] : [];
  const parts = [
    ...staticChecks(files),
    ...part('tests', 'vitest run', [...tests]),
    ...exerciseChecks(files, isWhole),
    ...part('browser', 'playwright test', matching(files, 'e2e/**/*.spec.ts')),
    ...(isWhole ? proofs : quickProofs),
  ];
  const leftOut = isWhole ? [] : proofs.map(({ name }) => name);
  if (reaching.size > tests.size) leftOut.unshift(`${reaching.size - tests.size} more distant test files`);
  const sources = matching(files, '{src,content/widgets}/**/*.{ts,tsx,astro,css,py}');
  const unreached = sources.filter(
    (file) => !hasOnlyTypes(file) && testsReaching(file, importers).length === 0,
  );
  const views = matching(unreached, '**/*.{tsx,astro,css}');
  const untested = unreached.filter((file) => !views.includes(file));
  return { parts, leftOut, views, untested };
}

function staticChecks(files: readonly string[]): Part[] {
  const isCourseChanged = files.some((file) =>
    /^content\/(?!tests\/)|^katas\/[^/]+\/[^/]+\.(mdx|json)$/.test(file),
  );
  const code = matching(files, '{.ci/,}**/*.{ts,tsx,mjs,astro}');
  const lint = part('lint', 'oxlint --no-error-on-unmatched-pattern', code);
  if (!existsSync('.astro/types.d.ts')) lint[0]?.commands.unshift('astro sync');
  return [
    ...part('format', prettier, files.filter(existsSync)).map(inBackground),
    ...part('spelling', cspell, matching(files, ...spelledFiles)).map(inBackground),
    ...(isCourseChanged ? [{ name: 'course', commands: [`${lockstep} course check`] }] : []),
    ...lint,
  ];
}

/** The proofs of the katas and challenges whose own files have changed. */
function exerciseChecks(files: readonly string[], isWhole: boolean): Part[] {
  const kataCheck = isWhole ? 'check' : 'check --quick';
  const challengeCheck = isWhole ? 'check --strict' : 'check --quick';
  return [
    ...part('katas', `${lockstep} kata ${kataCheck}`, changedFolders(files, 'katas')),
    ...part(
      'challenges',
      `${lockstep} challenge ${challengeCheck}`,
      changedFolders(files, 'content/challenges'),
    ),
  ];
}

/** The type checker is the test of such a file. */
function hasOnlyTypes(file: string): boolean {
  const exported = read(file).match(/^export \S+/gm);
  const exportsOnlyTypes = exported?.every((start) => /type|interface/.test(start)) ?? false;
  return file.endsWith('.d.ts') || (file.endsWith('.ts') && exportsOnlyTypes);
}

function matching(files: readonly string[], ...patterns: string[]): string[] {
  return files.filter((file) => existsSync(file) && patterns.some((pattern) => matchesGlob(file, pattern)));
}

/** The names of the folders in `parent` that have changed, and still exist. */
function changedFolders(files: readonly string[], parent: string): string[] {
  const names = files.flatMap((file) => new RegExp(`^${parent}/([^/]+)/`).exec(file)?.[1] ?? []);
  return [...new Set(names)].filter((name) => existsSync(`${parent}/${name}`));
}

/** A part, unless it would have nothing to check. */
function part(name: string, command: string, args: readonly string[]): Part[] {
  return args.length === 0 ? [] : [{ name, commands: [`${command} "${args.join('" "')}"`] }];
}
