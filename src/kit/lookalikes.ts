/**
 * Distinct strings that collide when code case-folds, trims, normalises, parses or splits them, or uses them
 * as keys of a plain object.
 */
export const lookalikes: readonly string[] = Object.freeze([
  'ann',
  'Ann',
  'ann ',
  ' ann',
  'ann:1',
  'ann/1',
  'ann-1',
  'ann_1',
  'zo\u00EB', // NFC
  'zoe\u0308', // NFD
  'zoe',
  '1',
  '01',
  '1.0',
  '\uFF11', // A full-width 1, which NFKC turns into the ASCII digit.
  'constructor',
  'toString',
  '__proto__',
]);
