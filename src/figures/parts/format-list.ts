/** Joins items for use in a sentence: `2, 5 and 7`. */
export const formatList = (names: readonly (string | number)[]): string =>
  names.length < 2 ? names.join('') : `${names.slice(0, -1).join(', ')} and ${names.at(-1) ?? ''}`;
