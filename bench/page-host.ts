import { readFileSync } from 'node:fs';
import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { extname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { gzipSync } from 'node:zlib';

/** Lighthouse's slow 4G: 1.6 Mbit/s, with 150 ms latency per request. */
const link = { bytesPerMs: 200, latencyMs: 150 };
const chunkBytes = 4_000;

const contentTypes: Record<string, string> = {
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.css': 'text/css',
  '.svg': 'image/svg+xml',
};

/** A static host with gzip behind one slow link. Unlike the browser's throttling, it also slows and counts Workers' requests. */
export interface ThrottledHost {
  origin: string;
  /** Waits until the link is idle. Returns the bytes sent since the last call, by file extension. */
  drain(): Promise<Record<string, number>>;
  close(): void;
}

export async function serveThrottled(folder: string): Promise<ThrottledHost> {
  const gzipped = new Map<string, Buffer>();
  let sent: Record<string, number> = {};
  let linkFreeAt = 0;

  async function send(file: string, response: ServerResponse): Promise<void> {
    await sleep(link.latencyMs);
    const body = gzipped.get(file) ?? gzipSync(readFileSync(join(folder, file)));
    gzipped.set(file, body);
    const extension = extname(file);
    sent[extension] = (sent[extension] ?? 0) + body.length;
    // Ten minutes, as on GitHub Pages.
    response.writeHead(200, {
      'Cache-Control': 'max-age=600',
      'Content-Encoding': 'gzip',
      'Content-Type': contentTypes[extension] ?? 'application/octet-stream',
    });
    for (let offset = 0; offset < body.length; offset += chunkBytes) {
      const chunk = body.subarray(offset, offset + chunkBytes);
      linkFreeAt = Math.max(linkFreeAt, performance.now()) + chunk.length / link.bytesPerMs;
      await sleep(Math.max(0, linkFreeAt - performance.now()));
      response.write(chunk);
    }
    response.end();
  }

  const server = createServer(({ url = '' }, response) => {
    const file = new URL(url, 'http://localhost').pathname.replace(/\/$/, '/index.html');
    send(file, response).catch(() => response.writeHead(404).end());
  });
  await new Promise<void>((resolve) => server.listen(0, 'localhost', resolve));
  return {
    origin: `http://localhost:${String((server.address() as AddressInfo).port)}`,
    async drain() {
      do await sleep(1_000);
      while (performance.now() < linkFreeAt + 2_000);
      const all = sent;
      sent = {};
      return all;
    },
    close: () => server.close().closeAllConnections(),
  };
}
