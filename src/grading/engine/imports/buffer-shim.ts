const utf8 = new TextEncoder();

const alloc = (length: number): Uint8Array => new Uint8Array(length);

const bytesOf = (value: string | ArrayBuffer | ArrayBufferView): Uint8Array => {
  if (typeof value === 'string') return utf8.encode(value);
  const view = ArrayBuffer.isView(value) ? value : new Uint8Array(value);
  return new Uint8Array(view.buffer, view.byteOffset, view.byteLength).slice();
};

export function concat(parts: readonly Uint8Array[]): Uint8Array<ArrayBuffer> {
  const bytes = new Uint8Array(parts.reduce((sum, { length }) => sum + length, 0));
  let at = 0;
  for (const part of parts) {
    bytes.set(part, at);
    at += part.length;
  }
  return bytes;
}

/**
 * The parts of the global `Buffer` that Node's `Request` and `Response` (undici) use to read a body. The real
 * one must be removed, because its pool shares memory with the engine. Forms need more than this, so
 * a job that reads one gets the whole class (see `embedded-modules.ts`).
 */
export const bufferShim = Object.freeze(
  // A function with a prototype, so that `instanceof Buffer` works.
  Object.assign(function Buffer() {}, {
    alloc,
    allocUnsafe: alloc,
    byteLength: (value: string | ArrayBuffer | ArrayBufferView): number => bytesOf(value).length,
    concat,
    from: bytesOf,
    isBuffer: (value: unknown): boolean => value instanceof Uint8Array,
  }),
);
