/** A torn write: given a file's unsynced bytes, returns the bytes that a power loss leaves in their place. */
export type Tear = (unsynced: Uint8Array) => Uint8Array;

/**
 * A torn write that can expose stale bytes: those that the file held at the same offsets before a truncation.
 */
export interface StaleTear {
  /** Both arrays have the same length. `stale` has zeros at offsets that the file never used. */
  readonly mix: (unsynced: Uint8Array, stale: Uint8Array) => Uint8Array;
}

const corruptFrom = (bytes: Uint8Array, from: number, change: (byte: number, index: number) => number) =>
  bytes.map((byte, index) => (index < from ? byte : change(byte, index)));

/** Torn writes for `lostPower`, each named after what remains of the unsynced bytes. */
export const tears = {
  none: () => new Uint8Array(),
  all: (bytes) => bytes.slice(),
  'the first half': (bytes) => bytes.slice(0, bytes.length >> 1),
  'all but the last': (bytes) => bytes.slice(0, -1),
  'zeros, as many': (bytes) => new Uint8Array(bytes.length),
  'the first half, then zeros': (bytes) => corruptFrom(bytes, bytes.length >> 1, () => 0),
  'all, one of them changed': (bytes) =>
    corruptFrom(bytes, 0, (byte, index) => (index === (bytes.length * 3) >> 2 ? byte ^ 1 : byte)),
  'all, the second half in another order': (bytes) => {
    const middle = bytes.length >> 1;
    const rest = bytes.subarray(middle);
    return corruptFrom(bytes, middle, (_, index) => rest[(index - middle + 1) % rest.length] as number);
  },
} as const satisfies Readonly<Record<string, Tear>>;

/**
 * Torn writes for `lostPower` in which the file has its new length, but some blocks were never written.
 *
 * Such a block can still hold what the file had there before it was truncated. These tears, which are not
 * among `tears`, catch a log that reuses a file and accepts an old record because its checksum is valid. The
 * old record must start at the same offset as the new one, so use records of equal size.
 */
export const staleTears = {
  'stale bytes, as many': { mix: (_, stale) => stale },
  'the first half, then stale bytes': {
    mix: (bytes, stale) => corruptFrom(bytes, bytes.length >> 1, (_, index) => stale[index] as number),
  },
  'stale bytes, then the second half': {
    mix: (bytes, stale) => corruptFrom(stale, bytes.length >> 1, (_, index) => bytes[index] as number),
  },
} as const satisfies Readonly<Record<string, StaleTear>>;
