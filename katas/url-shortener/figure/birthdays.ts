/** The number of base-62 codes of the given length. */
export const codesOf = (letters: number): number => 62 ** letters;

/**
 * The number of links at which a collision among `codes` random codes has a probability of 50%. This is the
 * birthday problem: 1 - exp(-n² / (2 × codes)) = 1/2.
 */
export const evenChance = (codes: number): number => Math.ceil(Math.sqrt(2 * Math.LN2 * codes));
