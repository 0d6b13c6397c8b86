/** What a loss of power leaves of the bytes that a file had not synced. */
export type Tear = (unsynced: Uint8Array) => Uint8Array;

/** A power loss that can expose stale bytes: those that a file held at the same positions before it was truncated. */
export interface StaleTear {
  /** Both arrays have the same length. `stale` has zeros where the file never held anything. */
  readonly mix: (unsynced: Uint8Array, stale: Uint8Array) => Uint8Array;
}

const corruptFrom = (bytes: Uint8Array, from: number, change: (byte: number, index: number) => number) =>
  bytes.map((byte, index) => (index < from ? byte : change(byte, index)));

/** Ways to lose power, by what is left of the bytes that were not synced. */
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

/** Ways to lose power in which the file has its new length, but some of its blocks were never written. */
export const staleTears = {
  'stale bytes, as many': { mix: (_, stale) => stale },
  'the first half, then stale bytes': {
    mix: (bytes, stale) => corruptFrom(bytes, bytes.length >> 1, (_, index) => stale[index] as number),
  },
  'stale bytes, then the second half': {
    mix: (bytes, stale) => corruptFrom(stale, bytes.length >> 1, (_, index) => bytes[index] as number),
  },
} as const satisfies Readonly<Record<string, StaleTear>>;
