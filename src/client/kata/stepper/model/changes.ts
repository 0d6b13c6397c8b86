import type { Entry, ObjectState, Value } from '../../../../domain/steps/recording.ts';
import { identityOf, isReceiver, keyText, pathTo } from './heap.ts';
import { linkedName, preview, previewObject } from './preview.ts';
import { momentAt, stepsOfCall, type Moment } from './run.ts';

/** A variable, field or item that has changed. An added one has no `before`, and a removed one no `after`. */
export interface Change {
  path: string;
  before: string | undefined;
  after: string | undefined;
}

export interface Changes {
  /** What made them, as in `line 12`. */
  cause: string;
  /** The moment that is compared with. */
  earlier: Moment;
  list: Change[];
  /** The moment's entries that are new or have a new value. */
  entries: ReadonlySet<Entry>;
}

/** The earlier position to compare with: the function's previous line or, between calls, the start of a call. */
function baselineOf(now: Moment): { position: number; cause: string } {
  const { run, step, frame, position } = now;
  const own = stepsOfCall(now);
  const start = own[0] ?? position;
  if (position === start) {
    const node = run.calls[step.call]?.node;
    const previous = run.calls.slice(0, step.call).findLastIndex((call) => call.node === node);
    const distance = (run.calls[step.call]?.number ?? 0) - (run.calls[previous]?.number ?? -1);
    const calls = distance > step.call - previous ? 'earlier calls' : 'the previous call';
    const cause = node ? `${calls} on ${node}` : calls;
    return { position: run.callSteps[previous]?.[0] ?? position, cause };
  }
  if (position === own.at(-1) && step.kind !== 'line') return { position: start, cause: 'this call' };
  const frameAt = (index: number) => run.steps[index]?.stack.at(-1);
  const previous =
    own.findLast((index) => index < position && frameAt(index)?.id === frame.id) ?? position - 1;
  const wasSuspended = run.steps.slice(previous, position).some(({ call }) => call !== step.call);
  const line = step.skipped ? 'the steps left out' : `line ${frameAt(previous)?.line}`;
  return { position: previous, cause: wasSuspended ? `${line} and other calls` : line };
}

/** An entry before and after. One of them may be missing. */
interface Difference {
  key: Value;
  old?: Entry | undefined;
  current?: Entry | undefined;
}

/** An object beyond a step's limit is recorded as text, such as `Node {…}`. */
const isUnrecorded = (value: Value): boolean => typeof value === 'string' && /[[{(]…[\]})]$/.test(value);

function haveSameValue(a: Entry | undefined, b: Entry | undefined): boolean {
  if (!a || !b) return false;
  // The limit moves from step to step, which changes nothing in the program.
  if (typeof a[1] !== typeof b[1]) return isUnrecorded(a[1]) || isUnrecorded(b[1]);
  return identityOf(a[1]) === identityOf(b[1]);
}

/** A set's item is identified by its value, and any other entry by its key. */
const idOf = ([key, value]: Entry): string | number => identityOf(key === '' ? value : key);

function compareByKey(before: readonly Entry[], after: readonly Entry[]): Difference[] {
  const old = new Map(before.map((entry) => [idOf(entry), entry]));
  const kept = new Set(after.map(idOf));
  const pairs = after.map((current) => ({ key: current[0], old: old.get(idOf(current)), current }));
  const removed = before.filter((entry) => !kept.has(idOf(entry)));
  return [
    ...pairs.filter((pair) => !haveSameValue(pair.old, pair.current)),
    ...removed.map((entry) => ({ key: entry[0], old: entry })),
  ];
}

/** Leaves out an array's unchanged end, so that an insertion is one change although it shifts the later items. */
function compareObjects(before: ObjectState, after: ObjectState): Difference[] {
  const old = [...before.entries];
  const current = [...after.entries];
  const firstChanged = current.findIndex((entry, index) => !haveSameValue(entry, old[index]));
  if (after.kind !== 'array' || firstChanged < 0) return compareByKey(old, current);
  while (Math.min(old.length, current.length) > firstChanged && haveSameValue(old.at(-1), current.at(-1))) {
    old.pop();
    current.pop();
  }
  return compareByKey(old, current);
}

/** An entry that seems new may have been among the omitted ones, and an array's item that seems gone may now be. */
function isCertain({ old, current }: Difference, before: ObjectState, after: ObjectState): boolean {
  if (!old) return !before.omitted;
  return current !== undefined || after.kind !== 'array' || !after.omitted;
}

const sizeOf = ({ entries, omitted = 0 }: ObjectState): number => entries.length + omitted;

/** The changes of a collection that no entry shows: of its order, or of the size of its unrecorded part. */
function shapeChanges(path: string, before: ObjectState, after: ObjectState): Change[] {
  const isPartial = Boolean(before.omitted) || Boolean(after.omitted);
  if (isPartial && sizeOf(before) !== sizeOf(after))
    return [{ path: `size of ${path}`, before: String(sizeOf(before)), after: String(sizeOf(after)) }];
  const last = after.entries.at(-1);
  if (!last || after.kind === 'array' || after.kind === 'object') return [];
  const oldIndex = before.entries.findIndex((entry) => idOf(entry) === idOf(last));
  const kept = new Set(after.entries.map(idOf));
  const hasMoved = oldIndex >= 0 && before.entries.slice(oldIndex + 1).some((entry) => kept.has(idOf(entry)));
  const item = pathTo(path, after, last[0] || last[1]);
  return hasMoved ? [{ path: `position of ${item}`, before: String(oldIndex), after: 'last' }] : [];
}

/** A collection that fits in this many characters is shown whole, before and after. */
const smallCollection = 40;

/** What has changed just before a moment. */
export function changesAt(now: Moment): Changes {
  const { position, cause } = baselineOf(now);
  const earlier = momentAt(now.run, position);
  const describe = (path: string, { old, current }: Difference): Change => ({
    path,
    before: old && preview(earlier, old[1]).text,
    after: current && preview(now, current[1]).text,
  });
  const list: Change[] = [];
  const differences: Difference[] = [];

  for (const [ref, shortestPath] of now.paths) {
    const before = earlier.heap(ref);
    const after = now.heap(ref);
    if (!before || !after || before === after) continue;
    const path = linkedName(now, ref) ?? shortestPath;
    const found = compareObjects(before, after).filter((each) => isCertain(each, before, after));
    differences.push(...found);
    const was = previewObject(earlier, before, smallCollection);
    const is = previewObject(now, after, smallCollection);
    if (after.kind !== 'object' && was.isWhole && is.isWhole && was.text !== is.text) {
      list.push({ path, before: was.text, after: is.text });
    } else {
      list.push(...shapeChanges(path, before, after));
      list.push(...found.map((each) => describe(pathTo(path, after, each.key), each)));
    }
  }

  if (earlier.frame.id === now.frame.id) {
    const found = compareByKey(earlier.frame.variables, now.frame.variables);
    const inScope = found.filter(({ current }) => current && !isReceiver(current));
    differences.push(...inScope);
    list.push(...inScope.map((each) => describe(keyText(each.key), each)));
  }
  return {
    cause,
    earlier,
    list,
    entries: new Set(differences.flatMap(({ current }) => (current ? [current] : []))),
  };
}
