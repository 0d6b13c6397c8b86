import { globSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { AstroIntegration } from 'astro';
import type { Plugin } from 'vite';
import { licenceNotices, packageOf } from '../loaders/bundles/licence-notices.ts';
import { languageServerNotices, languageServerPackage } from '../loaders/bundles/python-language-server.ts';
import { pythonLicence } from '../loaders/bundles/python-pack.ts';
import { findPackage } from '../loaders/root.ts';

/** Packages that are bundled without Vite, into the grading engine, the folder's runner and the service worker. */
const extraPackages = [
  'vitest',
  'fast-check',
  'pure-rand',
  'commander',
  ...['core', 'expiration', 'precaching', 'routing', 'strategies'].map((name) => `workbox-${name}`),
];

/** Published only with SQL cells. Their packages lack the notices of the C code that is compiled into them. */
const postgresPackages = ['@electric-sql/pglite', '@electric-sql/pglite-pgvector', 'fflate'];

/**
 * Adds the files needed for publishing: the licence notices of all bundled packages (`licences.txt`), and
 * `.nojekyll`, without which GitHub Pages does not serve `_astro/`.
 */
export const publishedFiles = (): AstroIntegration => {
  const packages = new Set<string>();
  return {
    name: 'lockstep:published-files',
    hooks: {
      'astro:config:setup': ({ updateConfig }) => {
        updateConfig({ vite: { plugins: [collectPackages(packages)] } });
      },
      'astro:build:done': async ({ dir }) => {
        const site = fileURLToPath(dir);
        for (const name of extraPackages) packages.add(findPackage(name) ?? '');
        const ownFiles = ['LICENSE', 'src/styles/fonts/LICENSE'];
        if (globSync('_astro/postgres.*', { cwd: site }).length > 0) {
          ownFiles.push('src/loaders/sql/LICENSE');
          for (const name of postgresPackages) packages.add(findPackage(name) ?? '');
        }
        if (globSync('_astro/python.*.bin', { cwd: site }).length > 0) {
          ownFiles.push(pythonLicence, ...languageServerNotices());
          for (const name of ['pyodide', languageServerPackage]) packages.add(findPackage(name) ?? '');
        }
        const notices = await licenceNotices(ownFiles, [...packages]);
        await writeFile(join(site, 'licences.txt'), notices);
        await writeFile(join(site, '.nojekyll'), '');
      },
    },
  };
};

/** Collects the folder of every package that has a module in the client bundle. */
const collectPackages = (packages: Set<string>): Plugin => ({
  name: 'lockstep:note-packages',
  apply: 'build',
  generateBundle() {
    if (this.environment.name !== 'client') return;
    for (const id of this.getModuleIds()) {
      const folder = packageOf(id.replace(/^\0?(?:[\w-]{2,}:)?/, ''));
      if (folder) packages.add(folder);
    }
  },
});
