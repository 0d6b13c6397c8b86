const { imul } = Math;

/** A deterministic pseudo-random number in [0, 1), derived from two integers with MurmurHash3's finaliser. */
export function fractionOf(first: number, second: number): number {
  let hash = imul(first ^ 0x9e3779b9, 0x85ebca6b) ^ imul(second + 1, 0xc2b2ae35);
  hash = imul(hash ^ (hash >>> 16), 0x85ebca6b);
  hash = imul(hash ^ (hash >>> 13), 0xc2b2ae35);
  return ((hash ^ (hash >>> 16)) >>> 0) / 2 ** 32;
}
