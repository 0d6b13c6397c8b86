/** Checks replicas against the causal history of the edits, without implementing a merge. */
import type { Action, CrdtKind, Edit, Input } from './input.ts';
import type { CrdtClasses } from './notes.ts';
import { simulate, type CausalSnapshot, type EditRecord } from './simulate.ts';
import type { DisplayedValues, Trace, Violation } from './trace.ts';

type SeenEdits = ReadonlySet<EditRecord>;
type Finding = Pick<Violation, 'label' | 'words'>;

const formatList = (values: readonly string[]): string => (values.length > 0 ? values.join(', ') : 'nothing');

const isEdit =
  <D extends Edit['does']>(...types: readonly D[]) =>
  (record: EditRecord): record is EditRecord & { edit: Extract<Edit, { does: D }> } =>
    (types as readonly string[]).includes(record.edit.does);

/** The edits that none of their `others` had seen. */
const notSuperseded = <D extends EditRecord>(
  edits: readonly D[],
  others: (edit: D) => readonly EditRecord[],
): D[] => edits.filter((edit) => !others(edit).some(({ seen }) => seen.has(edit)));

/** The values that a replica may show after these edits; several if the specification allows a choice. */
const allowedValues: { readonly [K in Exclude<CrdtKind, 'text'>]: (seen: SeenEdits) => DisplayedValues[] } = {
  counter: (seen) => [[String([...seen].filter(isEdit('count')).reduce((sum, { edit }) => sum + edit.n, 0))]],
  set: (seen) => {
    const removed = [...seen].filter(isEdit('remove'));
    const added = notSuperseded([...seen].filter(isEdit('add')), ({ edit }) =>
      removed.filter((other) => other.edit.value === edit.value),
    );
    return [[...new Set(added.map(({ edit }) => edit.value))].sort()];
  },
  map: (seen) => {
    const edits = [...seen].filter(isEdit('set', 'delete'));
    const latest = notSuperseded(edits, () => edits).filter(isEdit('set'));
    return latest.length > 0 ? latest.map(({ edit }) => [edit.text]) : [[]];
  },
};

const isEqual = (a: DisplayedValues, b: DisplayedValues): boolean => JSON.stringify(a) === JSON.stringify(b);

const erasedBy = ({ edit, before }: EditRecord): string[] =>
  edit.does === 'write' ? [...(before[0] ?? '')].slice(edit.at, edit.at + edit.erase) : [];

const writtenBy = ({ edit }: EditRecord): string[] => (edit.does === 'write' ? [...edit.text] : []);

/** Checks a text in which every written character is unique. */
const checkText = (name: string, [text = '']: DisplayedValues, seen: SeenEdits): Finding | undefined => {
  const editByChar = new Map(
    [...seen].flatMap((record) => writtenBy(record).map((char) => [char, record] as const)),
  );
  const erased = new Set([...seen].flatMap(erasedBy));
  const chars = [...text];
  const subject = `${name}’s text`;
  if (chars.some((char) => !editByChar.has(char)))
    return { label: 'broken characters', words: `${subject} contains characters that nobody typed.` };
  if (new Set(chars).size < chars.length)
    return { label: 'duplicated text', words: `${subject} contains duplicated characters.` };
  if (chars.some((char) => erased.has(char)))
    return { label: 'deletion undone', words: `${subject} contains deleted characters.` };
  if (chars.length < editByChar.size - erased.size)
    return { label: 'lost text', words: `${subject} is missing characters that nobody deleted.` };
  return isInterleaved(chars, editByChar)
    ? {
        label: 'interleaved',
        words: `${subject} interleaves two words that were typed at the same position.`,
      }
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

const checkReplica = (
  kind: CrdtKind,
  name: string,
  shown: DisplayedValues,
  seen: SeenEdits,
): Finding | undefined => {
  if (kind === 'text') return checkText(name, shown, seen);
  const allowed = allowedValues[kind](seen);
  if (allowed.some((one) => isEqual(one, shown))) return undefined;
  const expected = [...new Set(allowed.map(formatList))].join(' or ');
  return {
    label: `should be ${expected}`,
    words: `${name}’s phone should show ${expected}, but shows ${formatList(shown)}.`,
  };
};

const haveSameEdits = (one: SeenEdits | undefined, other: SeenEdits): boolean =>
  one?.size === other.size && [...other].every((record) => one.has(record));

const findViolation = (
  { kind, people }: Input,
  moments: readonly CausalSnapshot[],
): Violation | undefined => {
  for (const [place, { phones, seen }] of moments.entries()) {
    for (const [who, { shown }] of phones.entries()) {
      const name = people[who] ?? '';
      const seenEdits = seen[who] ?? new Set<EditRecord>();
      const finding = checkReplica(kind, name, shown, seenEdits);
      if (finding) return { place, who, ...finding };
      const divergentPeer = phones.findIndex(
        (other, i) => i < who && haveSameEdits(seen[i], seenEdits) && !isEqual(other.shown, shown),
      );
      if (divergentPeer >= 0)
        return {
          place,
          who,
          label: `differs from ${people[divergentPeer]}’s`,
          words: `${people[divergentPeer]} and ${name} have seen the same edits, but their phones show different notes. The replicas have diverged.`,
        };
    }
  }
  return undefined;
};

/** The starts of two Unicode private use areas, with one and two UTF-16 code units per character. */
const BMP_PRIVATE_USE = 0xe000;
const ASTRAL_PRIVATE_USE = 0xf0000;

/**
 * Makes every written character unique, so that it can be tracked through merges. Each keeps its UTF-16 length,
 * so that code that counts code units fails in the same places.
 */
const withUniqueCharacters = (input: Input): Input => {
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

/**
 * Runs a script and checks it. A text script is checked on a second run with unique characters, which exposes
 * the same faults.
 */
export const recordTrace = (input: Input, classes: CrdtClasses): Trace => {
  const { moments, broken } = simulate(input, classes);
  const checkedSnapshots =
    input.kind === 'text' ? simulate(withUniqueCharacters(input), classes).moments : moments;
  const flaw = findViolation(input, checkedSnapshots);
  return {
    moments: moments.map(({ words, phones }) => ({ words, phones })),
    ...(flaw && flaw.place < moments.length && { flaw }),
    ...(broken !== undefined && { broken }),
  };
};
