const utf8 = new TextEncoder();

const alloc = (length: number): Uint8Array => new Uint8Array(length);

const bytesOf = (value: string | ArrayBuffer | ArrayBufferView): Uint8Array => {
  if (typeof value === 'string') return utf8.encode(value);
  const view = ArrayBuffer.isView(value) ? value : new Uint8Array(value);
  return new Uint8Array(view.buffer, view.byteOffset, view.byteLength).slice();
};

function concat(parts: readonly Uint8Array[]): Uint8Array {
  const bytes = new Uint8Array(parts.reduce((sum, { length }) => sum + length, 0));
  let at = 0;
  for (const part of parts) {
    bytes.set(part, at);
    at += part.length;
  }
  return bytes;
}

/**
 * What Node's `Request` and `Response` (undici) look up in the global `Buffer` when they read a body. The real
 * one must not stay: its pool is memory that the engine uses too. Multipart forms need more, and fail.
 */
export const bufferShim = Object.freeze(
  // A function with a prototype: others ask whether a value is an instance of it.
  Object.assign(function Buffer() {}, {
    alloc,
    allocUnsafe: alloc,
    byteLength: (value: string | ArrayBuffer | ArrayBufferView): number => bytesOf(value).length,
    concat,
    from: bytesOf,
    isBuffer: (value: unknown): boolean => value instanceof Uint8Array,
  }),
);
