const long = 'k'.repeat(300);

/** Different strings that become equal when they are lower-cased, trimmed, normalized, sanitized or cut short. */
export const similarKeys = [
  'zo\u00eb',
  'Zo\u00eb',
  'zo\u00eb ',
  'zoe\u0308',
  'a:b',
  'a/b',
  '7',
  '07',
  `${long}1`,
  `${long}2`,
];
