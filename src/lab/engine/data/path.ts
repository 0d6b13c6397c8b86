/*
 * The path of a write identifies the calls that led it to a store. It is a small integer, which V8 does not box, with
 * three hashes: of all those calls, of the last fallback among them, and of the last that writes a separate record.
 */
const fallbackBits = 0x1ff << 12;
const recordBits = 0x1ff << 21;

export function extendPath(
  path: number,
  callIndex: number,
  isFallback: boolean,
  isSeparate: boolean,
): number {
  const hash = Math.imul(path + callIndex + 1, 0x2f0b4c47);
  const mark = hash >>> 23 || 1;
  return (
    (hash >>> 20) |
    (isFallback ? mark << 12 : path & fallbackBits) |
    (isSeparate ? mark << 21 : path & recordBits)
  );
}

/** A retry has the path of its call, and a fallback stands in for any call. An idempotency key covers these two. */
export const isSameCall = (path: number, other: number): boolean =>
  ((path ^ other) & fallbackBits) !== 0 || path === other;

export const areSeparate = (path: number, other: number): boolean => ((path ^ other) & recordBits) !== 0;
