import type { Action, Input } from './input.ts';

/** The first characters of Unicode’s private areas: of one UTF-16 unit, and of two. */
const [BMP_PRIVATE_USE, ASTRAL_PRIVATE_USE] = [0xe000, 0xf0000];

/**
 * The same edits of a text in which no character is written twice, so that each can be followed wherever the code takes it. A character of
 * two UTF-16 units stays one: who counts units goes wrong in the same places.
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
