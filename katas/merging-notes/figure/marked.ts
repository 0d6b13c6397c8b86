import type { Action, Input } from './input.ts';

/** The starts of two Unicode private use areas, with one and two UTF-16 code units per character. */
const [BMP_PRIVATE_USE, ASTRAL_PRIVATE_USE] = [0xe000, 0xf0000];

/**
 * Makes every written character unique, so that it can be tracked through merges. Each keeps its UTF-16 length,
 * so that code that counts code units fails in the same places.
 */
export const withUniqueCharacters = (input: Input): Input => {
  let count = 0;
  const makeUnique = (text: string): string =>
    Array.from(text, (char) =>
      String.fromCodePoint((char.length === 1 ? BMP_PRIVATE_USE : ASTRAL_PRIVATE_USE) + count++),
    ).join('');
  const actions = input.actions.map((action): Action => {
    if (action.does !== 'edit' || action.edit.does !== 'write') return action;
    return { ...action, edit: { ...action.edit, text: makeUnique(action.edit.text) } };
  });
  return { ...input, actions };
};
