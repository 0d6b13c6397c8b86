import { existsSync, realpathSync } from 'node:fs';
import { createRequire } from 'node:module';
import { basename, dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

const told = globalThis as { lockstepRoot?: string };

/**
 * Lockstep's own folder. Astro bundles build code, whose `import.meta.url` then no longer says where it lies; what the
 * process loaded first, its configuration, has told by then.
 */
export const root = (told.lockstepRoot ??= dirname(dirname(dirname(fileURLToPath(import.meta.url)))));

/**
 * The course: a folder with `content/`, `katas/` and `public/`. `LOCKSTEP_COURSE` names it; otherwise it is the nearest
 * one from the working folder upwards, or the one that comes with Lockstep.
 */
export const courseRoot = findCourse();

/**
 * `path` made absolute and without symbolic links; its end need not exist yet. esbuild and Node's permission model
 * work with real paths, so any path that is handed to them, or compared with another, has to be one.
 */
export function realPath(path: string): string {
  const absolute = resolve(path);
  if (existsSync(absolute)) return realpathSync(absolute);
  const parent = dirname(absolute);
  return parent === absolute ? absolute : join(realPath(parent), basename(absolute));
}

/** Whether `folder` holds a course. */
export function isCourse(folder: string): boolean {
  return existsSync(join(folder, 'content/course.json'));
}

/** Where the code in `folder` finds the package `name`, if it does: npm may put it some folders further up. */
export const findPackage = (name: string, folder = root): string | undefined =>
  createRequire(join(folder, 'package.json'))
    .resolve.paths(name)
    ?.map((place) => join(place, name))
    .find((path) => existsSync(path));

/** The folder of a package that Lockstep uses. */
export function packageFolder(name: string): string {
  const found = findPackage(name);
  if (found === undefined) throw new Error(`The package \`${name}\` is missing: run \`npm install\`.`);
  return found;
}

function findCourse(): string {
  const named = process.env['LOCKSTEP_COURSE'];
  if (named) return realPath(named);
  for (let folder = process.cwd(); folder !== dirname(folder); folder = dirname(folder)) {
    if (isCourse(folder)) return folder;
  }
  return isCourse(root) ? root : process.cwd();
}
