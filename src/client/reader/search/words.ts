/** Words that a question has around what it asks for. */
const stopWords = new Set(
  'a an and are as at be by can do does for from how i in is it of on or should that the to use vs versus what when which who why with'.split(
    ' ',
  ),
);

/** The words of a text as people type them: `N + 1`, `Amdahl’s` and `read-your-writes` are one, one and three. */
export const tokenize = (text: string): string[] =>
  text
    .normalize('NFKD')
    .replace(/\p{M}/gu, '')
    .replace(/(?<=\b\p{L}) \+ (?=\d)/gu, '+')
    .match(/[\p{L}\p{N}]+(?:[+.'’&/][\p{L}\p{N}]+)*\+*/gu) ?? [];

/** A word as the index keeps it: in lower case and without the endings that questions and texts differ in; none if it asks for nothing. */
export function stem(word: string): string | null {
  const lower = word.toLowerCase().replace(/['’]s?$|['’]/g, '');
  if (stopWords.has(lower)) return null;
  if (lower.length < 5) return lower.replace(/(?<=\w{2}[^s])s$/, '');
  return lower
    .replace(/ies$/, 'y')
    .replace(/(?<=[sxz]|ch|sh)es$|(?<=[^su])s$/, '')
    .replace(/(?<=\w{3})(ing|ed|er)$/, '')
    .replace(/e$/, '');
}
