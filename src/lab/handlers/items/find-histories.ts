/** Repeats a run with an `ItemLog`, and tells the histories of the items of one step. */
import type { StepTarget } from '../../../shared/domain/steps/attempt-recorder.ts';
import {
  relations,
  type HistoryAnswer,
  type HistoryQuestion,
  type ItemGroup,
  type ItemHistory,
} from '../../model/item-history.ts';
import { formatTimestamp } from '../console/clock.ts';
import { epoch } from '../epoch.ts';
import type { Code } from '../handler-run.ts';
import { repeatRun, type RunRecipe } from '../prepare-run.ts';
import { digestOf } from '../stepping/attempt-ref.ts';
import { ItemPattern } from '../story/item-pattern.ts';
import { formatStoryTime, fullLimits, traceLimits, ValuePrinter, wideLimits } from '../story/readable.ts';
import type { TrailStep } from '../trail.ts';
import { ItemLog, type LogEntry } from './item-log.ts';
import { collectItems, findRelatedItems, servingsOf, type Item, type RelatedItem } from './related-items.ts';
import { tellItem, type Telling } from './tell-item.ts';

/** In each group: the items that are listed, and those that come with their events. */
const maxListed = 1_000;
const maxTold = 8;
const shortHistory = { before: 20, after: 4 };
const longHistory = { before: 300, after: 100 };
/** A time that the page has calculated differs by rounding. */
const toleranceMs = 0.001;

interface Subject {
  step: TrailStep | undefined;
  items: RelatedItem[];
}

export async function* findHistories(
  recipe: RunRecipe,
  code: Code,
  question: HistoryQuestion,
): AsyncGenerator<number, HistoryAnswer> {
  const itemLog = new ItemLog();
  yield* repeatRun(recipe, { ...code, itemLog });
  return answerFrom(itemLog, question, recipe.actions ? formatTimestamp : undefined);
}

/** `formatClock` replaces the times since the question's origin. */
export function answerFrom(
  log: ItemLog,
  question: HistoryQuestion,
  formatClock?: Telling['formatTime'],
): HistoryAnswer {
  const { subject, origin = epoch, first, about, only } = question;
  const found = 'call' in subject ? findCall(log, subject.call) : findItems(log, subject.items, subject.at);
  if (!found) return {};
  const formatTime = formatClock ?? ((time: number): string => formatStoryTime(time - origin, 2));
  const pattern = about && new ItemPattern(about);
  const telling: Telling = {
    subject: found.step,
    servings: found.step ? servingsOf(log, found.step) : [],
    printer: new ValuePrinter(origin, formatClock, wideLimits, pattern),
    formatTime,
    kept: only === undefined ? shortHistory : longHistory,
  };
  const fullTelling = { ...telling, printer: new ValuePrinter(origin, formatClock, fullLimits, pattern) };
  const tracePrinter = new ValuePrinter(origin, formatClock, traceLimits, pattern);
  const isInFinding = ({ touches }: Item): boolean => touches.some(({ access }) => pattern?.isInRow(access));
  const isFirst = (item: Item): boolean =>
    first === undefined ? isInFinding(item) : tracePrinter.name(item) === first;
  const wanted = found.items.filter(({ id }) => only === undefined || id === only);
  const chosen = new Set(wanted.filter(isFirst));
  const ordered = [...new Set([...chosen, ...wanted])];
  const describe = (item: RelatedItem, index: number): ItemHistory => ({
    id: item.id,
    name: telling.printer.name(item),
    isChosen: chosen.has(item),
    isWritten: item.changes.length > 0,
    isSortedSet: item.touches.some(({ access }) => access.isSortedSet),
    events: index < maxTold ? tellItem(item, isInFinding(item) ? fullTelling : telling) : undefined,
  });
  const groups = relations.map((relation): ItemGroup => {
    const members = ordered.filter((item) => item.relation === relation);
    const items = members.slice(0, maxListed).map(describe);
    return { relation, items, total: members.length };
  });
  const isQuery = found.step?.query !== undefined;
  return {
    groups: groups.filter(({ relation, total }) => total > 0 || (isQuery && relation === 'returned')),
  };
}

/** Reads are most of a log, and only the subject's are shown. A write that changes nothing is served as a read. */
function withoutOtherReads(
  { entries }: ItemLog,
  isSubject: (step: TrailStep | undefined) => boolean,
): LogEntry[] {
  const reads = new Set(entries.filter(({ kind }) => kind === 'sent-read').map(({ step }) => step));
  return entries.filter(({ step }) => !reads.has(step) || isSubject(step));
}

function findCall(log: ItemLog, { attempt: ref, call = -1 }: StepTarget): Subject | undefined {
  const attempt = log.entries.find(({ step }) => step?.attempt?.number === ref.number)?.step?.attempt;
  const step = attempt?.calls[call];
  if (!attempt || !step || digestOf(attempt, ref) !== ref.digest) return undefined;
  const entries = withoutOtherReads(log, (other) => other === step);
  const items = collectItems(
    log,
    entries.filter(({ component }) => component === step.component),
  );
  return { step, items: findRelatedItems(items, step, servingsOf(log, step)) };
}

/** The step at `at` is no handler's: it is a client's upload or download, or the restart of a cache. */
function findItems(log: ItemLog, ids: readonly string[], at = Infinity): Subject | undefined {
  const all = collectItems(
    log,
    withoutOtherReads(log, () => false),
  );
  const items = all.filter(({ id }) => ids.includes(id));
  if (items.length === 0) return undefined;
  const steps = items.flatMap(({ touches }) => touches.flatMap(({ entry }) => entry.step ?? []));
  const step = steps.findLast((each) => !each.attempt && Math.abs(each.at - at) < toleranceMs);
  return { step, items: items.map((item) => ({ ...item, relation: 'used' })) };
}
