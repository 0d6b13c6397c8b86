import { readdir, readFile, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { AstroIntegration } from 'astro';
import type { Plugin } from 'vite';
import { findPackage, root } from '../loaders/root.ts';

/** Packages that are bundled without Vite, into the grading engine and the service worker. */
const extraPackages = [
  'vitest',
  'fast-check',
  'pure-rand',
  ...['core', 'expiration', 'precaching', 'routing', 'strategies'].map((name) => `workbox-${name}`),
];

/**
 * Adds the files needed for publishing: the licence notices of all bundled packages (`licences.txt`), and
 * `.nojekyll`, without which GitHub Pages does not serve `_astro/`.
 */
export const publishedFiles = (): AstroIntegration => {
  const packages = new Set<string>();
  return {
    name: 'lockstep:published-files',
    hooks: {
      'astro:config:setup': ({ updateConfig }) =>
        void updateConfig({ vite: { plugins: [collectPackages(packages)] } }),
      'astro:build:done': async ({ dir }) => {
        const site = fileURLToPath(dir);
        for (const name of extraPackages) packages.add(findPackage(name) ?? '');
        const notices = await Promise.all([...packages].filter(Boolean).sort().map(noticeOf));
        const ours = await Promise.all(['LICENSE', 'src/styles/fonts/LICENSE'].map(ownNotice));
        await writeFile(join(site, 'licences.txt'), [...ours, ...notices].filter(Boolean).join(separator));
        await writeFile(join(site, '.nojekyll'), '');
      },
    },
  };
};

/** Reads one of Lockstep's own notices. npm always publishes the top-level `LICENSE`, whatever `files` lists. */
const ownNotice = (file: string): Promise<string> => readFile(join(root, file), 'utf8');

const separator = `\n\n${'-'.repeat(80)}\n\n`;

/** Collects the folder of every package that has a module in the client bundle. */
const collectPackages = (packages: Set<string>): Plugin => ({
  name: 'lockstep:note-packages',
  apply: 'build',
  generateBundle() {
    if (this.environment.name !== 'client') return;
    for (const id of this.getModuleIds()) {
      const [folder] =
        /^.*[\\/]node_modules[\\/](?:@[^\\/]+[\\/])?[^\\/]+/.exec(id.replace(/^\0?(?:[\w-]{2,}:)?/, '')) ??
        [];
      if (folder) packages.add(folder);
    }
  },
});

/** A package's name, version and licence texts. */
async function noticeOf(folder: string): Promise<string> {
  const files = (await readdir(folder)).filter((name) =>
    /^(licen[cs]e|notice|copying|thirdparty)/i.test(name),
  );
  const texts = await Promise.all(files.map((name) => readFile(join(folder, name), 'utf8')));
  const {
    name = basename(folder),
    version = '',
    license = '',
  } = JSON.parse(await readFile(join(folder, 'package.json'), 'utf8')) as Record<
    'name' | 'version' | 'license',
    string | undefined
  >;
  return [`${name} ${version}${license && ` (${license})`}`, ...texts.map((text) => text.trim())].join(
    '\n\n',
  );
}
