import { existsSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import type { Plugin } from 'vite';
import {
  courseRoot,
  findPackage,
  listedDependencies,
  packageFolder,
  realPath,
  root,
} from '../loaders/root.ts';
import { toPosixPath } from '../domain/text.ts';
import { included } from '../loaders/included/included.ts';

const bundled = ['lockstep', '@astrojs/internal-helpers', '@astrojs/mdx', '@astrojs/preact'];

/**
 * The imports to redirect point into the course's `src/`, `widgets/` or `katas/`. Unless the course has `src/`, so that
 * importers can be inside it, they all name that folder, and the filter can skip Monaco's thousands of imports.
 */
const hasOwnSources = courseRoot !== root && existsSync(join(courseRoot, 'src'));

/**
 * Resolves a course's `src/…` imports to Lockstep's sources, wherever Lockstep is installed. Also supports the
 * widgets' former path, `src/figures/widgets/`, and the figures that a copy of an included lesson or kata imports.
 */
export const courseImports = (): Plugin => ({
  name: 'lockstep:course-imports',
  enforce: 'pre',
  resolveId: {
    filter: { id: hasOwnSources ? /^(?:[./]|\w:)/ : /^(?:[./]|\w:).*(?:src|widgets|katas)[\\/]/ },
    handler(source, importer, options) {
      const requested = resolve(dirname(importer ?? courseRoot), source);
      const found = findImport(requested);
      return found && found !== requested
        ? this.resolve(found, importer, { ...options, skipSelf: true })
        : null;
    },
  },
  configEnvironment: (name, _config, { command }) =>
    name === 'client'
      ? // The development server would pre-bundle a course's `lockstep/…` imports, and so load those modules twice.
        { optimizeDeps: { exclude: ['lockstep'] } }
      : // Astro detects these packages itself only if the course's `package.json` depends on Lockstep.
        { resolve: { noExternal: command === 'build' ? [...bundled, ...shadowedPackages()] : bundled } },
});

/**
 * The dependencies of Lockstep and Astro of which `course` has installed another copy, such as Zod 3 for a kata. A build renders
 * its pages from inside the course, where an import would find that copy, so these must be bundled.
 */
export function shadowedPackages(course = courseRoot): string[] {
  const requested = course === root ? [] : listedDependencies(course);
  const shadowed = new Set<string>();
  for (const owner of [root, packageFolder('astro')]) {
    for (const name of requested) {
      const own = findPackage(name, owner);
      const other = findPackage(name, course);
      if (own && other && realPath(own) !== realPath(other)) shadowed.add(name);
    }
  }
  return [...shadowed];
}

/**
 * Astro treats a path that shares no folder with the course as relative to it, unless it starts with `/@fs`. It has no
 * option for that, so this wraps the hook that loads the styles and scripts of Lockstep's components.
 */
export const componentsOutsideCourse = (): Plugin => ({
  name: 'lockstep:components-outside-course',
  configResolved: ({ plugins }) => {
    const load = plugins.find(({ name }) => name === 'astro:build')?.load;
    if (typeof load !== 'object')
      throw new Error(
        'Astro’s plugin `astro:build` no longer has `load.handler`: adapt `componentsOutsideCourse`.',
      );
    const { handler } = load;
    load.handler = function (id, ...rest) {
      return handler.call(this, id.startsWith(`${root}/`) ? `/@fs${id}` : id, ...rest);
    };
  },
});

/** Resolves the absolute import `path` to an existing file, if there is one. */
export const findImport = (path: string): string | undefined =>
  [path, ...fallbackPaths(path)].find((candidate) => existsSync(candidate));

/** The other locations to try if `path` does not exist. */
function fallbackPaths(path: string): string[] {
  const inCourse = toPosixPath(relative(courseRoot, path));
  if (/^(?:content\/widgets|katas)\//.test(inCourse))
    return included().size > 0 ? [join(root, inCourse)] : [];
  const [, inside] = path.split(join(courseRoot, 'src/'));
  if (inside === undefined) return [];
  const widget = inside.replace(/^figures[\\/]widgets[\\/]/, 'content/widgets/');
  return [join(root, 'src', inside), join(courseRoot, widget), join(root, widget)];
}
