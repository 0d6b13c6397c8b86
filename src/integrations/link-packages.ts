import { mkdir, readFile, rm, symlink } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { courseRoot, findPackage, packageFolder, root } from '../loaders/root.ts';

/**
 * Lets a course that was not installed with Lockstep find the packages that its pages are made of, in `node_modules` as
 * `npm link` would; `npm install` takes the links away again.
 */
export async function linkPackages(): Promise<void> {
  if (courseRoot === root) return;
  const own = JSON.parse(await readFile(join(root, 'package.json'), 'utf8')) as {
    name: string;
    dependencies: Record<string, string>;
  };
  // Astro brings Sharp where it runs, and looks for it from the course's `dist/` once a text has a picture.
  const sharp = findPackage('sharp') === undefined ? [] : ['sharp'];
  for (const name of [own.name, ...Object.keys(own.dependencies), ...sharp]) {
    if (findPackage(name, courseRoot) !== undefined) continue;
    const link = join(courseRoot, 'node_modules', name);
    await mkdir(dirname(link), { recursive: true });
    await rm(link, { force: true });
    await symlink(name === own.name ? root : packageFolder(name), link, 'junction');
  }
}
