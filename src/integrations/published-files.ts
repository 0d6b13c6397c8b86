import { readdir, readFile, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { AstroIntegration } from 'astro';
import type { Plugin } from 'vite';
import { findPackage, root } from '../loaders/root.ts';

/** Packages that the site has in it without Vite’s knowledge: in the engine that grades, and in the service worker. */
const besides = [
  'vitest',
  'fast-check',
  'pure-rand',
  ...['core', 'expiration', 'precaching', 'routing', 'strategies'].map((name) => `workbox-${name}`),
];

/**
 * Adds to a built site what it needs on its way: the notices of all packages that are in it (`licences.txt`), and the file
 * that lets GitHub Pages serve `_astro/`.
 */
export const publishedFiles = (): AstroIntegration => {
  const packages = new Set<string>();
  return {
    name: 'lockstep:published-files',
    hooks: {
      'astro:config:setup': ({ updateConfig }) =>
        void updateConfig({ vite: { plugins: [notePackages(packages)] } }),
      'astro:build:done': async ({ dir }) => {
        const site = fileURLToPath(dir);
        for (const name of besides) packages.add(findPackage(name) ?? '');
        const notices = await Promise.all([...packages].filter(Boolean).sort().map(noticeOf));
        const ours = await Promise.all(['LICENSE', 'src/styles/fonts/LICENSE'].map(ownNotice));
        await writeFile(join(site, 'licences.txt'), [...ours, ...notices].filter(Boolean).join(rule));
        await writeFile(join(site, '.nojekyll'), '');
      },
    },
  };
};

/** A notice of Lockstep’s own; npm takes the one at the top along, whatever a package lists. */
const ownNotice = (file: string): Promise<string> => readFile(join(root, file), 'utf8');

const rule = `\n\n${'-'.repeat(80)}\n\n`;

/** Notes the folder of every package that has a module in the browser’s part of the site. */
const notePackages = (packages: Set<string>): Plugin => ({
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

/** What a package says of its licence, under its name; empty if it says nothing. */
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
