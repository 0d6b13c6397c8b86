/** Different IDs that a careless key takes for the same. Use only those that the brief allows. */

type Pair<Item> = readonly [Item, Item];

/** Two-part IDs, such as a user and a post, that are equal when they are concatenated, added or sorted. */
export const collidingNumbers: readonly Pair<Pair<number>>[] = [
  [
    [1, 23],
    [12, 3],
  ],
  [
    [4, 5],
    [5, 4],
  ],
];

/** Two-part IDs that are equal when they are joined with one of the separators. */
export function collidingNames(
  separators: readonly string[] = ['', ':', '-', '_', '/', '|', '#', '.', ','],
): Pair<Pair<string>>[] {
  return separators.map((separator, index) => {
    const start = `a${index}`;
    return [
      [`${start}${separator}b`, 'c'],
      [start, `b${separator}c`],
    ];
  });
}

/** Short IDs that differ only in case, by a suffix or by a leading zero, or that have the same well-known 32-bit hash. */
export const lookAlikeIds: readonly Pair<string>[] = [
  ['Key', 'key'],
  ['id1', 'id10'],
  ['7', '07'],
  // Java's `hashCode`, djb2 and FNV-1a.
  ['Aa', 'BB'],
  ['Ez', 'FY'],
  ['costarring', 'liquid'],
];
