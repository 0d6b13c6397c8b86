/**
 * Serves a built site as a static host would, with its headers and its page for unknown addresses. Called as a
 * program (`node e2e/support/serve.ts <port>`), it first builds the site into a folder of its own, so that a site that
 * is being looked at (`npm start`) is left alone.
 */
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { Server } from 'node:http';
import { join } from 'node:path';
import sirv from 'sirv';
import { courseRoot, root } from '../../src/loaders/root.ts';
import { siteHeaders } from '../../src/integrations/site-headers.ts';

/** Where it is built. */
export const siteFolder = join(root, '.cache/site');

/** The settings of a published site. The key is made up: no test reaches StackBlitz. */
const publishedSettings = {
  SITE_URL: 'https://course.example',
  PUBLIC_SOURCE: 'https://source.example/edit',
  PUBLIC_WEBCONTAINER_KEY: 'wc_test_key',
};

/** Builds the site of `course` into `folder`, to be served below the path `base`. */
export function buildSite(
  folder: string,
  base: string,
  course: string = courseRoot,
  settings: Readonly<Record<string, string>> = {},
): void {
  execFileSync(
    process.execPath,
    [join(root, 'bin/lockstep.mjs'), 'build', '--course', course, '--outDir', folder],
    {
      env: { ...process.env, ...settings, SITE_BASE: base },
      stdio: ['ignore', 'ignore', 'inherit'],
    },
  );
}

/** Builds the site of `course` into `folder` and serves it on `port` of localhost, below the path `base`. */
export async function serveSite(
  port: number,
  folder = siteFolder,
  base = '/',
  course = courseRoot,
  settings: Readonly<Record<string, string>> = publishedSettings,
): Promise<Server> {
  buildSite(folder, base, course, settings);
  const notFound = readFileSync(join(folder, '404.html'));
  const serve = sirv(folder, {
    etag: true,
    setHeaders: (response, path) => {
      if (path.startsWith('/_astro/')) response.setHeader('Cache-Control', 'max-age=600'); // As in `public/_headers`.
      for (const [name, value] of Object.entries(siteHeaders)) response.setHeader(name, value);
    },
  });
  const server = createServer((request, response) => {
    const refuse = (): void => {
      response.writeHead(404, { 'Content-Type': 'text/html; charset=utf-8', ...siteHeaders });
      response.end(notFound);
    };
    if (!request.url?.startsWith(base)) return refuse();
    request.url = request.url.slice(base.length - 1);
    serve(request, response, refuse);
  });
  await new Promise<void>((resolve) => server.listen(port, 'localhost', resolve));
  return server;
}

if (import.meta.main) await serveSite(Number(process.argv[2]));
