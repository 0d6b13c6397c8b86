import { stem, tokenize } from './words.ts';

/** A piece of a text around what was found: words that match are marked. */
export type Excerpt = { text: string; isMatch: boolean }[];

const maxWords = 22;
const leadingWords = 6;

/** The part of `text` with the most different words of `stems`, cut at whole words. */
export function excerptOf(text: string, stems: readonly string[]): Excerpt {
  const wanted = new Set(stems);
  const words = text.split(' ');
  const matches = words.map((word) =>
    tokenize(word)
      .map(stem)
      .find((found) => found && wanted.has(found)),
  );
  let from = 0;
  let bestCount = 0;
  for (const [at, match] of matches.entries()) {
    if (!match) continue;
    const start = Math.max(0, at - leadingWords);
    const distinct = new Set(matches.slice(start, start + maxWords).filter(Boolean)).size;
    if (distinct > bestCount) [from, bestCount] = [start, distinct];
  }
  const excerptWords = words.slice(from, from + maxWords);
  const pieces = excerptWords.map((word, index) => ({ text: word, isMatch: Boolean(matches[from + index]) }));
  const open = from > 0 ? [{ text: '…', isMatch: false }] : [];
  const close = from + maxWords < words.length ? [{ text: '…', isMatch: false }] : [];
  return [...open, ...pieces, ...close];
}
