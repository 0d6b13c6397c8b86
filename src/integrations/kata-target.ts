import { existsSync } from 'node:fs';
import { dirname, join, relative, resolve, sep } from 'node:path';
import type { Plugin } from 'vitest/config';
import { CourseError } from '../domain/course-error.ts';
import type { Files } from '../domain/files.ts';
import { readFiles } from '../loaders/files/folder.ts';
import { readImpostors } from '../loaders/katas/impostors.ts';
import { courseError, shown } from '../loaders/problems.ts';

/** Where a test lives: its kata's folder, and whether it is one that must be pointed at somebody's code. */
const kataFolder = (root: string, file: string): string | undefined => {
  const [katas, slug, ...rest] = relative(root, file).split(sep);
  return katas === 'katas' && slug && rest.length > 1 ? join(root, katas, slug) : undefined;
};

/** What a file of the solution, or of an impostor, imports: its path in the learner's workspace. */
function workspacePath(folder: string, importer: string, source: string): string | undefined {
  const [, home] =
    /^(solution|impostors\/[^/]+)\//.exec(relative(folder, importer).replaceAll(sep, '/')) ?? [];
  return home === undefined ? undefined : relative(join(folder, home), resolve(dirname(importer), source));
}

const asFile = (path: string): string | undefined =>
  [path, `${path}.ts`, `${path}.tsx`].find((candidate) => /\.tsx?$/.test(candidate) && existsSync(candidate));

/** The files in which the impostor `name` of the kata in `folder` differs from the solution, by absolute path. */
async function impostorFiles(folder: string, name: string): Promise<Files | undefined> {
  const problems: string[] = [];
  const solution = (await readFiles(join(folder, 'solution'))) ?? {};
  const impostor = (await readImpostors(folder, solution, problems)).find((one) => one.name === name);
  if (problems.length > 0) throw courseError(`\`${shown(folder)}\``, problems, 'Mend them first.');
  const place = ([path, text]: [string, string]) => [join(folder, 'impostors', name, path), text] as const;
  return impostor && Object.fromEntries(Object.entries(impostor.changed).map(place));
}

/**
 * Lets suites and samples import the learner's files as `./name`, though in the kata's folder they lie
 * elsewhere: what is not next to the importer comes from `target` (`solution`, `starter`,
 * `impostors/<name>`), and what an impostor leaves unchanged from `solution/`. An impostor's files have
 * paths in `impostors/<name>/`, whether they lie there or are edits of the solution's.
 */
export const kataTarget = (target = process.env['KATA_TARGET'] ?? 'solution'): Plugin => {
  let root = process.cwd();
  const impostor = /^impostors\/([^/]+)$/.exec(target)?.[1];
  const read = new Map<string, Promise<Files | undefined>>();
  const changedIn = async (folder: string): Promise<Files> => {
    if (impostor === undefined && existsSync(join(folder, target))) return {};
    if (impostor !== undefined && !read.has(folder)) read.set(folder, impostorFiles(folder, impostor));
    const files = await read.get(folder);
    if (files) return files;
    const kata = relative(root, folder);
    throw new CourseError(`\`${kata}\` has no \`${target}\``, 'Name `starter`, `solution` or an impostor.');
  };
  return {
    name: 'lockstep:kata-target',
    enforce: 'pre',
    // Vitest keeps transformed modules on disk, with their imports resolved: one set for each target.
    configureVitest: ({ defineCacheKeyGenerator }) => void defineCacheKeyGenerator(() => target),
    configResolved: (config) => void (root = config.root),
    async resolveId(source, importer) {
      // Vite asks once more for what it has resolved, by its path from the root, and finds no file there.
      const known = impostor !== undefined && source.startsWith('/katas/') && join(root, source);
      const home = known && kataFolder(root, known);
      if (home && Object.hasOwn(await changedIn(home), known)) return known;
      const file = importer?.split('?')[0];
      const folder = file && source.startsWith('.') ? kataFolder(root, file) : undefined;
      if (!file || !folder) return undefined;
      // What the solution imports is the target's as well: an impostor may change a file behind the entry.
      const inWorkspace = workspacePath(folder, file, source);
      if (inWorkspace === undefined && asFile(resolve(dirname(file), source))) return undefined;
      const changed = await changedIn(folder);
      const path = join(folder, target, inWorkspace ?? source);
      const edited = [path, `${path}.ts`].find((candidate) => Object.hasOwn(changed, candidate));
      const fromSolution = target === 'starter' ? undefined : join(folder, 'solution', inWorkspace ?? source);
      return edited ?? asFile(path) ?? (fromSolution && asFile(fromSolution));
    },
    async load(id) {
      const folder = impostor === undefined ? undefined : kataFolder(root, id);
      return folder && id.startsWith(join(folder, target)) ? (await changedIn(folder))[id] : undefined;
    },
  };
};
