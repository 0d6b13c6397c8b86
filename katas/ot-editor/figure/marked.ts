import type { Input } from './input.ts';

/** A script in which every character is replaced by a unique tag. */
export interface Marked {
  readonly input: Input;
  /** Restores the original characters. Characters that are not tags are left unchanged. */
  read(text: string): string;
}

/** The first code points of the Unicode private use areas: one UTF-16 code unit long, and two. */
const [SHORT, LONG] = [0xe000, 0xf0000];

/**
 * Makes every character of a script unique, so that each can be tracked through the code. A surrogate pair
 * stays a surrogate pair, so code that counts UTF-16 units fails at the same positions.
 */
export const markedCopy = (input: Input): Marked => {
  const originals = new Map<string, string>();
  const mark = (text: string): string =>
    Array.from(text, (char) => {
      const other = String.fromCodePoint((char.length === 1 ? SHORT : LONG) + originals.size);
      originals.set(other, char);
      return other;
    }).join('');
  const actions = input.actions.map((action) =>
    action.does === 'edit' ? { ...action, write: mark(action.write) } : action,
  );
  return {
    input: { ...input, text: mark(input.text), actions },
    read: (text) => Array.from(text, (char) => originals.get(char) ?? char).join(''),
  };
};
