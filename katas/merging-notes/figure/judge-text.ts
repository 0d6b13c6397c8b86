import type { Finding, SeenEdits } from './check.ts';
import type { DisplayedValues } from './trace.ts';
import type { EditRecord } from './simulate.ts';

const erasedBy = ({ edit, before }: EditRecord): string[] =>
  edit.does === 'write' ? [...(before[0] ?? '')].slice(edit.at, edit.at + edit.erase) : [];

const writtenBy = ({ edit }: EditRecord): string[] => (edit.does === 'write' ? [...edit.text] : []);

/** Checks a text in which every written character is unique. */
export const checkText = (
  name: string,
  [text = '']: DisplayedValues,
  seen: SeenEdits,
): Finding | undefined => {
  const editByChar = new Map(
    [...seen].flatMap((record) => writtenBy(record).map((char) => [char, record] as const)),
  );
  const erased = new Set([...seen].flatMap(erasedBy));
  const chars = [...text];
  const subject = `${name}’s text`;
  if (chars.some((char) => !editByChar.has(char)))
    return { label: 'broken characters', words: `In ${subject} are characters that nobody wrote.` };
  if (new Set(chars).size < chars.length)
    return { label: 'letters doubled', words: `In ${subject} are letters twice that were written once.` };
  if (chars.some((char) => erased.has(char)))
    return { label: 'letters are back', words: `In ${subject} is something that was deleted.` };
  if (chars.length < editByChar.size - erased.size)
    return { label: 'letters lost', words: `In ${subject} something is missing that nobody has deleted.` };
  return isInterleaved(chars, editByChar)
    ? { label: 'words mixed', words: `In ${subject} two words are mixed that were written at one place.` }
    : undefined;
};

/** Whether an insertion is split by a character from an edit that had not seen that insertion. */
const isInterleaved = (chars: readonly string[], editByChar: ReadonlyMap<string, EditRecord>): boolean =>
  [...new Set(editByChar.values())].some((insertion) => {
    const indices = chars.flatMap((char, index) => (editByChar.get(char) === insertion ? [index] : []));
    const inside = chars.slice(indices[0], (indices.at(-1) ?? -1) + 1);
    return inside.some((char) => {
      const other = editByChar.get(char);
      return other !== undefined && other !== insertion && !other.seen.has(insertion);
    });
  });
