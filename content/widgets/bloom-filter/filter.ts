/** A Bloom filter: its bit array and the number of hash functions. */
export interface Filter {
  bits: readonly boolean[];
  hashes: number;
}

/**
 * The bit positions of a key, by enhanced double hashing (P. Dillinger and P. Manolios, 2004) over FNV-1a.
 */
export function bitPositions(key: string, hashes: number, size: number): number[] {
  let position = fnv(key, 0) % size;
  let step = fnv(key, 1) % size;
  return Array.from({ length: hashes }, (_, index) => {
    const current = position;
    position = (position + step) % size;
    step = (step + index + 1) % size;
    return current;
  });
}

/** 32-bit FNV-1a with a seed byte. The result is mixed again because FNV's low bits are weak. */
function fnv(text: string, seed: number): number {
  let hash = Math.imul(0x811c9dc5 ^ seed, 0x01000193);
  for (let index = 0; index < text.length; index += 1)
    hash = Math.imul(hash ^ text.charCodeAt(index), 0x01000193);
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  return (hash ^ (hash >>> 13)) >>> 0;
}

export function buildFilter(keys: readonly string[], size: number, hashes: number): Filter {
  const bits = Array.from({ length: size }, () => false);
  for (const key of keys) for (const position of bitPositions(key, hashes, size)) bits[position] = true;
  return { bits, hashes };
}

/** False positives are possible; false negatives are not. */
export const mightContain = ({ bits, hashes }: Filter, key: string): boolean =>
  bitPositions(key, hashes, bits.length).every((position) => bits[position]);

/** The usual approximation (1 − e^(−kn/m))^k (B. H. Bloom, 1970). */
export const falsePositiveRate = (keys: number, bits: number, hashes: number): number =>
  (1 - Math.exp((-hashes * keys) / bits)) ** hashes;

/**
 * Bits per key for a false positive rate p between 0 and 1, with the optimal number of hashes: 1.44
 * log₂(1/p).
 */
export const bitsPerKey = (error: number): number => -Math.log(error) / Math.LN2 ** 2;

/** The optimal number of hash functions, rounded to an integer. */
export const optimalHashCount = (perKey: number): number => Math.max(1, Math.round(perKey * Math.LN2));
