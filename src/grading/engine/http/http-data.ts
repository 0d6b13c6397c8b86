/** Converts between plain data and `Request` and `Response` objects. */
import type { HttpRequest, HttpResponse } from '../../../shared/domain/http.ts';
import { concat } from '../imports/buffer-shim.ts';

/** Only this much of a body is passed on as text; the request console shows no more. */
const maxBodyBytes = 1_000_000;

export function toRequest({ method, target, headers, body }: HttpRequest, baseUrl: string): Request {
  const bytes =
    body === '' || method === 'GET' || method === 'HEAD' ? undefined : new TextEncoder().encode(body);
  return new Request(`${new URL(baseUrl).origin}${target}`, {
    method,
    headers: headers.map(([name, value]) => [name, value] as [string, string]),
    ...(bytes && { body: bytes }),
  });
}

/** Reads a whole response. Rejects if its body was already consumed or its stream fails. */
export async function fromResponse(response: Response): Promise<HttpResponse> {
  const bytes = new Uint8Array(await response.arrayBuffer());
  const { status, statusText } = response;
  return { status, statusText, headers: [...response.headers], ...readBody(bytes) };
}

/** Decodes a body as UTF-8. A binary body is reported only by its size. */
export function readBody(bytes: Uint8Array): Pick<HttpResponse, 'body' | 'bytes'> {
  try {
    const body = new TextDecoder('utf-8', { fatal: true }).decode(bytes.subarray(0, maxBodyBytes));
    return { body, bytes: bytes.length };
  } catch {
    return { bytes: bytes.length };
  }
}

/** All bytes of a stream. */
export async function readAll(stream: AsyncIterable<Uint8Array>): Promise<Uint8Array<ArrayBuffer>> {
  const chunks: Uint8Array[] = [];
  for await (const chunk of stream) chunks.push(chunk);
  return concat(chunks);
}
