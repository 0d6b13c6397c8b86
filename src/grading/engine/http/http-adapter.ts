/** Adapts Node's HTTP server to `Request` and `Response`. Bodies are buffered, not streamed. */
import type { IncomingMessage, OutgoingHttpHeaders, ServerResponse } from 'node:http';
import { readAll } from './http-data.ts';

/** Headers that describe the connection, which Node sets itself. */
const hopByHopHeaders = ['connection', 'keep-alive', 'transfer-encoding', 'upgrade', 'trailer'];

/**
 * Reads a whole request and addresses it to `origin` (`http://host:port`). Rejects for methods that `Request`
 * forbids (CONNECT, TRACE).
 */
export async function readRequest(incoming: IncomingMessage, origin: string): Promise<Request> {
  const { method = 'GET', url = '/', rawHeaders } = incoming;
  const headers = new Headers();
  for (let i = 0; i < rawHeaders.length; i += 2)
    headers.append(rawHeaders[i] as string, rawHeaders[i + 1] as string);
  const bytes = await readAll(incoming as AsyncIterable<Uint8Array>);
  const hasBody = method !== 'GET' && method !== 'HEAD' && bytes.length > 0;
  return new Request(`${origin}${pathOf(url)}`, { method, headers, ...(hasBody && { body: bytes }) });
}

/** The path of a request's target, which may also be a whole URL, or a `*` (RFC 9112, section 3.2). */
function pathOf(target: string): string {
  if (target.startsWith('/')) return target;
  if (target === '*') return '/*';
  const { pathname, search } = new URL(target);
  return `${pathname}${search}`;
}

/** Writes a response. If its body cannot be read, rejects before writing anything. */
export async function writeResponse(response: Response, outgoing: ServerResponse): Promise<void> {
  const body = new Uint8Array(await response.arrayBuffer());
  const { status, statusText } = response;
  outgoing.writeHead(status, statusText || undefined, headersOf(response, outgoing.req.method, body.length));
  outgoing.end(body);
}

function headersOf(response: Response, method: string | undefined, length: number): OutgoingHttpHeaders {
  const headers: OutgoingHttpHeaders = {};
  for (const [name, value] of response.headers) {
    if (name !== 'set-cookie') headers[name] = value;
    else headers[name] = [...((headers[name] as string[] | undefined) ?? []), value];
  }
  for (const name of hopByHopHeaders) Reflect.deleteProperty(headers, name);
  // For HEAD and 304, only the handler knows the length of the omitted body.
  if (response.status === 204) Reflect.deleteProperty(headers, 'content-length');
  else if (method !== 'HEAD' && response.status !== 304) headers['content-length'] = length;
  return headers;
}
