/** An error response. Any handler can throw it, and the app sends it. */
export class HttpError extends Error {
  readonly status: number;
  /** The machine-readable name of the error, such as 'not-found'. */
  readonly error: string;
  readonly headers: Record<string, string>;

  constructor(status: number, error: string, message: string, headers: Record<string, string> = {}) {
    super(message);
    this.status = status;
    this.error = error;
    this.headers = headers;
  }
}

export const notFound = () => new HttpError(404, 'not-found', 'There is nothing at this address.');
export const gone = () => new HttpError(410, 'gone', 'This link is no longer available.');

/** An uncacheable JSON response. Even a 404 is cacheable by default (RFC 9111, section 4.2.2). */
export const json = (status: number, body: unknown, headers: Record<string, string> = {}): Response =>
  Response.json(body, { status, headers: { 'cache-control': 'no-store', ...headers } });

/** The response to a failed request. Any error other than an HttpError is a bug, so it is logged. */
export function errorResponse(thrown: unknown): Response {
  if (thrown instanceof HttpError) {
    const { status, error, message, headers } = thrown;
    return json(status, { error, message }, headers);
  }
  console.error(thrown);
  return json(500, { error: 'internal', message: 'The request could not be handled.' });
}

const MAX_BODY_BYTES = 4_096;

/** Parses a request's body as a JSON object. Throws a 415, 413 or 400. */
export async function readBody(request: Request): Promise<Record<string, unknown>> {
  if (!/^application\/json *(;|$)/i.test(request.headers.get('content-type') ?? '')) {
    throw new HttpError(415, 'not-json', 'The Content-Type must be application/json.');
  }
  const body = parseJson(await readText(request));
  const isObject = typeof body === 'object' && body !== null && !Array.isArray(body);
  if (!isObject) throw new HttpError(400, 'bad-json', 'The body must be a JSON object.');
  return body as Record<string, unknown>;
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    throw new HttpError(400, 'bad-json', 'The body is not valid JSON.');
  }
}

/** Reads the body as text. It stops at the size limit, because the body may be endless. */
async function readText(request: Request): Promise<string> {
  // Firefox has no `body` on requests, so there the whole body must be read.
  const { body } = request.body ? request : new Response(await request.arrayBuffer());
  const reader = (body as ReadableStream<Uint8Array>).getReader();
  const decoder = new TextDecoder();
  let [text, bytes] = ['', 0];
  for (;;) {
    const { done, value } = await reader.read().catch(() => {
      throw new HttpError(400, 'bad-json', 'The upload was interrupted.');
    });
    if (done) return text + decoder.decode();
    text += decoder.decode(value, { stream: true });
    bytes += value.byteLength;
    if (bytes <= MAX_BODY_BYTES) continue;
    await reader.cancel();
    throw new HttpError(413, 'too-large', `The body is limited to ${MAX_BODY_BYTES} bytes.`);
  }
}
