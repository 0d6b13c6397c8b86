import { stem, wordsOf } from './words.ts';

/** A piece of a text around what was found: words that match are marked. */
export type Excerpt = { text: string; isMatch: boolean }[];

const longest = 22;
const before = 6;

/** The part of `text` with the most different words of `stems`, cut at whole words. */
export function excerptOf(text: string, stems: readonly string[]): Excerpt {
  const wanted = new Set(stems);
  const words = text.split(' ');
  const matches = words.map((word) =>
    wordsOf(word)
      .map(stem)
      .find((found) => found && wanted.has(found)),
  );
  let from = 0;
  let most = 0;
  for (const [at, match] of matches.entries()) {
    if (!match) continue;
    const start = Math.max(0, at - before);
    const kinds = new Set(matches.slice(start, start + longest).filter(Boolean)).size;
    if (kinds > most) [from, most] = [start, kinds];
  }
  const shown = words.slice(from, from + longest);
  const pieces = shown.map((word, index) => ({ text: word, isMatch: Boolean(matches[from + index]) }));
  const open = from > 0 ? [{ text: '…', isMatch: false }] : [];
  const close = from + longest < words.length ? [{ text: '…', isMatch: false }] : [];
  return [...open, ...pieces, ...close];
}
