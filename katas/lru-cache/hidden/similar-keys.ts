/** Different strings that become equal when they are lower-cased, trimmed, parsed as numbers or normalized. */
export const similarKeys = ['zo\u00eb', 'Zo\u00eb', 'zo\u00eb ', 'zoe\u0308', '7', '07'];
