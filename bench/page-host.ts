import { readFileSync } from 'node:fs';
import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { extname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { gzipSync } from 'node:zlib';

/** Lighthouse's slow 4G: 1.6 Mbit/s, and 150 ms for each request. */
const link = { bytesPerMs: 200, latencyMs: 150 };
const chunkBytes = 4_000;

const contentTypes: Record<string, string> = {
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.css': 'text/css',
  '.svg': 'image/svg+xml',
};

/** A static host with gzip behind one slow line. Unlike the browser's own throttling, it also slows and counts what Workers fetch. */
export interface ThrottledHost {
  origin: string;
  /** Waits until nothing has been sent for a while; gives the bytes since the last call, by the files' extension. */
  drain(): Promise<Record<string, number>>;
  close(): void;
}

export async function serveThrottled(folder: string): Promise<ThrottledHost> {
  const packed = new Map<string, Buffer>();
  let sent: Record<string, number> = {};
  let freeAt = 0;

  async function send(file: string, response: ServerResponse): Promise<void> {
    await sleep(link.latencyMs);
    const body = packed.get(file) ?? gzipSync(readFileSync(join(folder, file)));
    packed.set(file, body);
    const kind = extname(file);
    sent[kind] = (sent[kind] ?? 0) + body.length;
    // Ten minutes, as GitHub Pages has it.
    response.writeHead(200, {
      'Cache-Control': 'max-age=600',
      'Content-Encoding': 'gzip',
      'Content-Type': contentTypes[kind] ?? 'application/octet-stream',
    });
    for (let at = 0; at < body.length; at += chunkBytes) {
      const piece = body.subarray(at, at + chunkBytes);
      freeAt = Math.max(freeAt, performance.now()) + piece.length / link.bytesPerMs;
      await sleep(Math.max(0, freeAt - performance.now()));
      response.write(piece);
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
      while (performance.now() < freeAt + 2_000);
      const all = sent;
      sent = {};
      return all;
    },
    close: () => server.close().closeAllConnections(),
  };
}
