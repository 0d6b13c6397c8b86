import { existsSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import type { Plugin } from 'vite';
import { courseRoot, root } from '../loaders/root.ts';

const bundled = ['lockstep', '@astrojs/internal-helpers', '@astrojs/mdx', '@astrojs/preact'];

/**
 * The paths to redirect, relative or absolute, lead into the course's `src/`. Unless the importer can be in there too,
 * they name that folder, and the bundler need not ask about Monaco's thousands of imports.
 */
const hasOwnSources = courseRoot !== root && existsSync(join(courseRoot, 'src'));

/**
 * Finds what a course imports from Lockstep by its address in a checkout, `src/…`, wherever Lockstep is; widgets also
 * where they once were, in `src/figures/widgets/`.
 */
export const courseImports = (): Plugin => ({
  name: 'lockstep:course-imports',
  enforce: 'pre',
  resolveId: {
    filter: { id: hasOwnSources ? /^(?:[./]|\w:)/ : /^(?:[./]|\w:).*src[\\/]/ },
    handler(source, importer, options) {
      const wanted = resolve(dirname(importer ?? courseRoot), source);
      const found = findImport(wanted);
      return found && found !== wanted ? this.resolve(found, importer, { ...options, skipSelf: true }) : null;
    },
  },
  // Astro sees by itself what it has to bundle only where the course's own `package.json` names Lockstep.
  configEnvironment: (name) => (name === 'client' ? undefined : { resolve: { noExternal: bundled } }),
  configResolved: ({ plugins }) => {
    // Astro takes a path that shares no folder with the course for one inside of it, unless it is marked as whole.
    const load = plugins.find(({ name }) => name === 'astro:build')?.load;
    if (typeof load !== 'object') return;
    const { handler } = load;
    load.handler = function (id, ...rest) {
      return handler.call(this, id.startsWith(`${root}/`) ? `/@fs${id}` : id, ...rest);
    };
  },
});

/** The file that an import of `path`, a whole one, leads to; undefined if there is none. */
export const findImport = (path: string): string | undefined =>
  [path, ...places(path)].find((place) => existsSync(place));

/** Where else a file may be that is not at `path`. */
function places(path: string): string[] {
  const [, inside] = path.split(join(courseRoot, 'src/'));
  if (inside === undefined) return [];
  const widget = inside.replace(/^figures[\\/]widgets[\\/]/, 'content/widgets/');
  return [join(root, 'src', inside), join(courseRoot, widget), join(root, widget)];
}
