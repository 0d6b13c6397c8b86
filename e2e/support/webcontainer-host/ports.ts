import { createServer, request } from 'node:http';
import type { IncomingMessage, Server, ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';

/** What the client's listeners hear. */
export type PortEvent =
  | { event: 'port'; args: [port: number, type: 'open' | 'close', url: string] }
  | { event: 'server-ready'; args: [port: number, url: string] };

/** Lets a page under cross-origin isolation show what comes from a preview, as StackBlitz's own hosts do. */
const isolation = {
  'Cross-Origin-Embedder-Policy': 'require-corp',
  'Cross-Origin-Resource-Policy': 'cross-origin',
};

/** The ports of one container, each with a preview under an address of its own that stays the same. */
export function createPorts() {
  const previews = new Map<number, Promise<{ server: Server; url: string }>>();
  const followers = new Set<ServerResponse>();
  const say = (event: PortEvent): void => {
    for (const follower of followers) follower.write(`${JSON.stringify(event)}\n`);
  };
  return {
    async opened(port: number): Promise<void> {
      if (!previews.has(port)) previews.set(port, startPreview(port));
      const { url } = await (previews.get(port) as ReturnType<typeof startPreview>);
      say({ event: 'port', args: [port, 'open', url] });
      say({ event: 'server-ready', args: [port, url] });
    },
    async closed(port: number): Promise<void> {
      const preview = await previews.get(port);
      if (preview) say({ event: 'port', args: [port, 'close', preview.url] });
    },
    /** Streams events, as lines of JSON. */
    follow(response: ServerResponse): void {
      followers.add(response);
      response.on('close', () => followers.delete(response));
      response.flushHeaders();
    },
    async end(): Promise<void> {
      for (const follower of followers) follower.end();
      for (const { server } of await Promise.all(previews.values())) {
        server.closeAllConnections();
        server.close();
      }
    },
  };
}

async function startPreview(port: number): Promise<{ server: Server; url: string }> {
  const server = createServer((incoming, outgoing) => forward(port, incoming, outgoing));
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return { server, url: `http://127.0.0.1:${String((server.address() as AddressInfo).port)}` };
}

function forward(port: number, incoming: IncomingMessage, outgoing: ServerResponse): void {
  const { method, url: path, headers } = incoming;
  const inner = request({ host: 'localhost', port, method, path, headers }, (response) => {
    outgoing.writeHead(response.statusCode ?? 502, { ...response.headers, ...isolation });
    response.pipe(outgoing);
  });
  inner.on('error', () => outgoing.writeHead(502, isolation).end('Nobody listens.'));
  incoming.pipe(inner);
}
