/** Converts requests and responses for `lockstep_bridge/http.py`. Bytes cross as text, one character for each. */
import { bodyOf } from '../steps/javascript/http.ts';

type HeaderList = [name: string, value: string][];

/** Resolves to the next chunk of a body, or to undefined at its end. */
type ReadChunk = () => Promise<string | undefined>;

export type ResponseParts = [status: number, headers: HeaderList, body: string];

/** Node loads `Request` on first use, which takes 30 ms, so `instanceof` would slow down every other kata. */
export const isRequest = (value: object): value is Request =>
  Reflect.get(value, Symbol.toStringTag) === 'Request';

/** What `decode_request` takes. */
export function requestParts(request: Request): unknown[] {
  const read = request.body === null ? undefined : chunkReader(request);
  return [request.method, request.url, [...request.headers], read, bodyOf(request)];
}

function chunkReader(request: Request): ReadChunk {
  let reader: ReadableStreamDefaultReader<Uint8Array> | undefined;
  return async () => {
    // Firefox has no `body` on requests, so there the whole body is one chunk.
    if (!request.body)
      return request.bodyUsed ? undefined : toText(new Uint8Array(await request.arrayBuffer()));
    reader ??= request.body.getReader();
    const { value } = await reader.read();
    return value && toText(value);
  };
}

const toText = (bytes: Uint8Array): string => Array.from(bytes, (byte) => String.fromCharCode(byte)).join('');

export function toResponse([status, headers, body]: ResponseParts): Response {
  const bytes = body === '' ? null : Uint8Array.from(body, (character) => character.charCodeAt(0));
  return new Response(bytes, { status, headers });
}
