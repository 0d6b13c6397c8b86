/** Causes in which a handler acts on what it has read, although another has changed that meanwhile. */
import { isRecord } from '../../../../domain/is-record.ts';
import type { Step } from '../../trail.ts';
import { areEqual } from '../../values.ts';
import { itemsRead, itemsWritten, type ItemAccess } from '../write-index.ts';
import {
  belongsTo,
  callsBefore,
  hasReadDatabase,
  isChange,
  unmetConditions,
  valueIn,
  countSubjects,
  isCommit,
  isInTransaction,
  type Facts,
  type Finding,
} from './facts.ts';

/** Only the latest writes of an item, and the latest calls before a write, are examined. */
const maxWrites = 100;
const maxCalls = 100;

/** These apply their change to the current value, and so lose nothing. */
const commutative = /\.(increment|prepend|sorted\w+)$/;

function conditionOf({ args = [] }: Step): unknown {
  const options = args.at(-1);
  return isRecord(options) && ('if' in options || 'ifEquals' in options) ? options : undefined;
}

/** A lost update: read, another's write, and then a write or delete of the same item. */
export function* findLostUpdates(facts: Facts): Iterable<Finding> {
  const { index, written, seen, evidence, faults } = facts;
  const involved = [...evidence, ...faults.flatMap(({ causes }) => causes)];
  const clues: Finding[] = [];
  const seenByKey = new Set(seen.filter(({ isQueried }) => !isQueried).map(({ item }) => item));
  for (const item of new Set([...written.map((write) => write.item).toReversed(), ...seenByKey])) {
    for (const write of index.of(item).slice(-maxWrites).toReversed()) {
      const { step } = write;
      const rival = index.lastBefore(item, step);
      if (!rival?.step.attempt || rival.step.attempt === step.attempt) continue;
      const isDirect = belongsTo(step, involved) || belongsTo(rival.step, involved);
      if (commutative.test(step.call ?? '') || !(isDirect || seenByKey.has(item))) continue;
      const read = lastReadOf(write);
      if (!read || read.step.order > rival.step.order || areEqual(read.before, write.before)) continue;
      const finding = describeLostUpdate(read, rival, write);
      // Under load, correct designs race too: to fill a cache, with a condition, or on different columns.
      const isFill = step.callee === 'cache' && !isChange(write) && hasReadDatabase(step);
      const isGuarded = conditionOf(step) !== undefined || !replaces(write, rival);
      const mayBeHarmless = faults.length === 0 && (isFill || isGuarded);
      if (mayBeHarmless && (isFill || countSubjects(facts, write) === 0)) continue;
      // Two workers may well set the same flag.
      const isSameFlag = step.attempt?.role !== 'service' && !isChange(write);
      if (isDirect && !mayBeHarmless && !isSameFlag) yield finding;
      else clues.push({ ...finding, isClue: true });
    }
  }
  yield* clues;
}

/** An `update` leaves the columns that it does not name. */
function replaces({ step }: ItemAccess, { before, after }: ItemAccess): boolean {
  if (!step.call?.endsWith('.update')) return true;
  const columns = Object.keys(step.args?.[1] ?? {});
  return columns.some((column) => !areEqual(valueIn(before, column), valueIn(after, column)));
}

function lastReadOf({ step, item }: ItemAccess): ItemAccess | undefined {
  const reads = callsBefore(step).slice(-maxCalls).flatMap(itemsRead);
  // A transaction's `update` or `delete` looks at its row, but does not show it to the handler.
  return reads.findLast((read) => read.item === item && /\.(get\w*|query|has)$/.test(read.step.call ?? ''));
}

function describeEffect(write: ItemAccess, rival: ItemAccess): string {
  if (!isChange(write)) return 'repeats that change';
  if (!replaces(write, rival)) return 'writes on top of that change';
  return write.after === undefined ? 'deletes that change' : 'overwrites that change';
}

function describeLostUpdate(read: ItemAccess, rival: ItemAccess, write: ItemAccess): Finding {
  const { step } = write;
  const condition = conditionOf(step);
  return {
    step,
    related: [read.step, rival.step],
    isComplete: !step.isFault,
    describe(say) {
      const reads = read.before === undefined ? 'does not find' : 'reads';
      const check = condition ? `, because ${say.value(condition)} still holds` : ' without having seen it';
      return say.sentences(
        `${say.actor(step)} ${reads} ${say.item(read)}${say.inLine(read.step)}, and then ${say.actor(rival.step)} ${say.write(rival, 'it')}`,
        `with ${say.call(step)}, ${say.actor(step)} ${describeEffect(write, rival)}${check}`,
      );
    },
  };
}

/** Check, then act: the write or call that follows an outdated read goes elsewhere, as in a stale cache fill or write skew. */
export function* findOutdatedReads(facts: Facts): Iterable<Finding> {
  const { index, seen, steps, revealingCall, faults } = facts;
  const sources = seen.flatMap(({ item, step }) => index.lastBefore(item, step)?.step ?? []);
  const fills = sources.filter(({ callee }) => callee === 'cache');
  const effects = steps
    .filter(({ writes, callee }) => writes || (callee === 'external' && faults.length > 0))
    .toReversed();
  for (const step of new Set([revealingCall ?? [], fills, effects.slice(0, maxWrites)].flat())) {
    const race = findOutdatedRead(facts, step);
    if (!race || step.isFault) continue;
    const { read, rival } = race;
    const [write] = itemsWritten(step);
    yield {
      step,
      related: [read, rival.step],
      isComplete: true,
      isClue: faults.length === 0 && step !== revealingCall && !fills.includes(step),
      describe: (say) =>
        say.sentences(
          `${say.actor(step)} reads with ${say.call(read)}, and then ${say.actor(rival.step)} ${say.write(rival)}`,
          `${say.actor(step)} has not seen that when it ${write ? say.write(write) : `calls ${say.call(step)}`}`,
        ),
    };
  }
}

/** An earlier read of the same request that a write of the evidence has made outdated by the time of `action`. */
function findOutdatedRead({ written }: Facts, action: Step): { read: Step; rival: ItemAccess } | undefined {
  const ofRequest = action.causes.length === 1 ? action.causes[0]?.steps : action.attempt?.calls;
  const reads = (ofRequest ?? []).filter((step) => step.reads && step.order < action.order).slice(-maxCalls);
  const itemsByRead = new Map(reads.map((read) => [read, new Set(itemsRead(read).map(({ item }) => item))]));
  const ownItems = new Set(itemsWritten(action).map(({ item }) => item));
  for (const rival of written.toReversed()) {
    const isEarlier = rival.step.order < action.order;
    if (!isEarlier || belongsTo(rival.step, action.causes) || ownItems.has(rival.item)) continue;
    const wouldMatch = (step: Step): boolean => unmetConditions(step, rival)?.length === 0;
    const read = reads.findLast((step) => itemsByRead.get(step)?.has(rival.item) || wouldMatch(step));
    if (!read || read.order > rival.step.order || !isChange(rival)) continue;
    // A commit checks the reads of its transaction.
    if (!(isInTransaction(read) && isCommit(action))) return { read, rival };
  }
  return undefined;
}
