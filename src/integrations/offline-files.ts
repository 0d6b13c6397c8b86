import { createHash } from 'node:crypto';
import { readdir, readFile, writeFile } from 'node:fs/promises';
import { join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { AstroIntegration } from 'astro';
import { listName, type SiteFile } from '../domain/site-file.ts';
import { classicScript, defineBase } from '../loaders/bundles/classic-script.ts';
import { hashedFiles } from './hashed-files.ts';
import { hashKataFiles, isHashedKataFile, isPlainKataFile } from '../loaders/katas/kata-addresses.ts';

/** Scripts up to this size are fetched ahead; the editor, which is larger, is kept once somebody has typed in it. */
const mostBytes = 250 * 1024;

/** After a build, lists its files and writes the service worker that keeps them (`src/client/offline/`). */
export const offlineFiles = (): AstroIntegration => {
  let base = '/';
  return {
    name: 'lockstep:offline',
    hooks: {
      'astro:config:setup': ({ updateConfig }) => void updateConfig({ vite: { plugins: [hashedFiles()] } }),
      'astro:config:done': ({ config }) => {
        base = config.base.replace(/\/?$/, '/');
      },
      'astro:build:done': async ({ dir, logger }) => {
        await hashKataFiles(fileURLToPath(dir));
        const { files, parts } = await writeOfflineFiles(fileURLToPath(dir), base);
        logger.info(`${String(files)} files can be kept on a device, ${String(parts)} of them always are`);
      },
    },
  };
};

/** Writes the list of files and the service worker into the folder of a built site; gives how many files each names. */
async function writeOfflineFiles(site: string, base: string): Promise<{ files: number; parts: number }> {
  const files = await listFiles(site, base);
  // A name with a hash in it needs no revision, and then the browser's own cache may answer for it.
  const parts = files
    .filter((file) => isPart(file, base))
    .map(({ url, revision }) => ({ url, revision: url.startsWith(`${base}_astro/`) ? null : revision }));
  await writeFile(join(site, listName), JSON.stringify(files));
  const worker = await classicScript('src/client/offline/service-worker.ts', {
    define: {
      ...defineBase(base),
      fileCount: String(files.length),
      parts: JSON.stringify(parts),
      'process.env.NODE_ENV': '"production"',
    },
  });
  await writeFile(join(site, 'offline.js'), worker);
  return { files: files.length, parts: parts.length };
}

/** Whether a page may need a file long after it was opened. */
const isPart = ({ url, bytes }: SiteFile, base: string): boolean => {
  const path = url.slice(base.length);
  if (isHashedKataFile(path)) return false;
  if (/^_astro\/.*\.(js|css|html)$/.test(path))
    return bytes < mostBytes || /\/(grading-engine|lab-scene)\./.test(path);
  // Pages that a device has kept may name the sandbox without a hash.
  return ['sandbox.html', 'offline/'].includes(path);
};

/** What no page needs without a network: most of it is for robots, servers and other sites. */
const isUnread = (path: string): boolean =>
  isPlainKataFile(path) ||
  /^(_headers|\.nojekyll|404\.html|offline\.js|files\.json|engine\/worker\.js|lab\/scene\.js|editor\/types\.json)$|^previews\/|\.(txt|xml|mjs)$/.test(
    path,
  );

async function listFiles(site: string, base: string): Promise<SiteFile[]> {
  const entries = await readdir(site, { recursive: true, withFileTypes: true });
  const paths = entries
    .filter((entry) => entry.isFile())
    .map((entry) => relative(site, join(entry.parentPath, entry.name)).replaceAll('\\', '/'))
    .filter((path) => !isUnread(path));
  return Promise.all(
    paths.toSorted().map(async (path) => {
      const content = await readFile(join(site, path));
      const revision = createHash('sha256').update(content).digest('base64url').slice(0, 12);
      return { url: base + path.replace(/(^|\/)index\.html$/, '$1'), revision, bytes: content.length };
    }),
  );
}
