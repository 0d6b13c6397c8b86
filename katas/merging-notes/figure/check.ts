/** Checks replicas against the causal history of the edits, without implementing a merge. */
import type { Edit, Input, CrdtKind } from './input.ts';
import { withUniqueCharacters } from './marked.ts';
import type { CrdtClasses } from './notes.ts';
import type { Violation, DisplayedValues, Trace } from './trace.ts';
import { checkText } from './judge-text.ts';
import { simulate, type EditRecord, type CausalSnapshot } from './simulate.ts';

export type SeenEdits = ReadonlySet<EditRecord>;
export type Finding = Pick<Violation, 'label' | 'words'>;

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
    words: `${name}’s phone should show ${expected}, and shows ${formatList(shown)}.`,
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
      const [name, seenEdits] = [people[who] ?? '', seen[who] ?? new Set<EditRecord>()];
      const finding = checkReplica(kind, name, shown, seenEdits);
      if (finding) return { place, who, ...finding };
      const divergentPeer = phones.findIndex(
        (other, i) => i < who && haveSameEdits(seen[i], seenEdits) && !isEqual(other.shown, shown),
      );
      if (divergentPeer >= 0)
        return {
          place,
          who,
          label: `not as ${people[divergentPeer]}’s`,
          words: `${people[divergentPeer]} and ${name} have seen the same edits, and their phones show different notes. That will not mend itself.`,
        };
    }
  }
  return undefined;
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
