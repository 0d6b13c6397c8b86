import { readdir, readFile } from 'node:fs/promises';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { extname, join } from 'node:path';
import { siteFolder } from './serve.ts';

/**
 * The built site on a host that sends no headers for isolation, and to which things happen. The browser is not told of them:
 * as in a tunnel, it believes that it is online.
 */
export interface ChangingHost {
  origin: string;
  /** Requests for these paths lose their connection. */
  unreachable: RegExp | undefined;
  /** The next request for one of these paths is answered, and from then on they are `unreachable`. */
  answeredOnce: RegExp | undefined;
  /** Changes what is in a text file, as a new version would. */
  rewrite: ((path: string, text: string) => string) | undefined;
  /** The paths that were answered, in order. */
  answered: string[];
  /** Replaces the site: every file with a hash has a new name, the old ones are gone, and pages have `<html data-new>`. */
  deploy(): void;
  [Symbol.dispose](): void;
}

export const everything = /^/;

export const textTypes: Record<string, string> = {
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.css': 'text/css',
  '.json': 'application/json',
  '.svg': 'image/svg+xml',
};
const hashedEnd = /[\w-]{8}\.(?:m?js|css|html|json|bin)\b/g;

export async function startChangingHost(): Promise<ChangingHost> {
  const ends = new Set((await readdir(join(siteFolder, '_astro'))).join(' ').match(hashedEnd));
  const renew = (text: string): string =>
    text
      .replace(hashedEnd, (end) => (ends.has(end) ? end.replace('.', '.new.') : end))
      .replace(/("?revision"?:")/g, '$1new')
      .replace('<html lang', '<html data-new lang');
  let isNew = false;

  async function read(file: string): Promise<Buffer | string | undefined> {
    if (isNew && renew(file) !== file) return undefined;
    const content = await readFile(join(siteFolder, file.replace('.new.', '.'))).catch(() => undefined);
    return content && isNew && extname(file) in textTypes ? renew(content.toString()) : content;
  }
  async function answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { pathname } = new URL(request.url ?? '', host.origin);
    if (host.unreachable?.test(pathname)) return void response.destroy();
    host.answered.push(pathname);
    const file = pathname.replace(/\/$/, '/index.html');
    if (host.answeredOnce?.test(pathname))
      [host.unreachable, host.answeredOnce] = [host.answeredOnce, undefined];
    const found = await read(file);
    const content =
      found && host.rewrite && extname(file) in textTypes ? host.rewrite(pathname, found.toString()) : found;
    // Nothing is in the browser's own cache, where it would hide what the service worker lacks.
    const headers = {
      'Cache-Control': 'no-store',
      'Content-Type': textTypes[extname(file)] ?? 'application/octet-stream',
    };
    response.writeHead(content === undefined ? 404 : 200, headers).end(content);
  }

  const server = createServer((request, response) => void answer(request, response));
  await new Promise<void>((resolve) => server.listen(0, 'localhost', resolve));
  const host: ChangingHost = {
    origin: `http://localhost:${String((server.address() as AddressInfo).port)}`,
    unreachable: undefined,
    answeredOnce: undefined,
    rewrite: undefined,
    answered: [],
    deploy: () => void (isNew = true),
    [Symbol.dispose]: () => server.close().closeAllConnections(),
  };
  return host;
}
