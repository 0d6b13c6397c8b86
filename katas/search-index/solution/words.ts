/** Scripts without spaces between words. Each character is indexed as a word. */
const CJK = String.raw`[\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}]`;
/** One CJK character, or a run of other letters, combining marks and digits. */
const WORD = new RegExp(String.raw`${CJK}|(?:(?!${CJK})[\p{L}\p{M}\p{Nd}])+`, 'gu');

/** Splits a document or query into lower-case words without accents. */
export const wordsOf = (text: string): string[] =>
  text
    .toLowerCase()
    // NFD splits an accented letter into the letter and a combining accent, which is then removed.
    .normalize('NFD')
    .replace(/[\u0300-\u036f]/g, '')
    .normalize('NFC')
    .match(WORD) ?? [];
