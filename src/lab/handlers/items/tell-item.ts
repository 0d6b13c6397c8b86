/** Turns what has happened to an item into the events that the learner is shown. */
import type { Actor, ItemEvent } from '../../model/item-history.ts';
import { targetOf } from '../stepping/attempt-ref.ts';
import { formatStoryTime, type ValuePrinter } from '../story/readable.ts';
import type { TrailStep } from '../trail.ts';
import type { LogEntry } from './item-log.ts';
import type { RelatedItem } from './related-items.ts';
import { byTime, idleWritesOf, momentOf, type ItemMoment } from './timeline.ts';

export interface Telling {
  /** The step that the question is about, and when the store served it. */
  subject: TrailStep | undefined;
  servings: readonly LogEntry[];
  printer: ValuePrinter;
  formatTime: (time: number) => string;
  /** How many events to keep on each side of that step. */
  kept: { before: number; after: number };
}

export function tellItem(item: RelatedItem, telling: Telling): ItemEvent[] {
  const { subject, kept } = telling;
  const isSubject = ({ step, commit }: ItemMoment): boolean =>
    subject !== undefined && (step === subject || commit === subject);
  const writes = [...item.changes, ...idleWritesOf(item.touches, item.changes)];
  const reads = writes.some(isSubject) ? [] : readsOf(item, telling);
  const moments = [...writes, ...reads].sort(byTime);
  const centre = moments.some(isSubject) ? moments.findLastIndex(isSubject) : moments.length;
  // Many writes without an effect must not push out the one that counts.
  const changes = new Set<ItemMoment>(item.changes);
  const lastChange = moments.findLastIndex((moment, index) => index < centre && changes.has(moment));
  const events: ItemEvent[] = [];
  for (const [index, moment] of moments.entries()) {
    const isNear = index >= centre - kept.before && index <= centre + kept.after;
    const previous = events.at(-1);
    if (previous && !isNear && index !== lastChange) previous.omitted += 1;
    else events.push(tellMoment(moment, isSubject(moment), telling));
  }
  return events;
}

/** The subject's reads of an item. A connection that retries has several. */
function readsOf({ touches, relation }: RelatedItem, { subject, servings }: Telling): ItemMoment[] {
  const last = servings.at(-1);
  if (!last || relation === 'other') return [];
  if (last.kind === 'write') return [];
  if (relation !== 'used' && relation !== 'returned')
    return [momentOf(last.kind === 'read' ? 'not-returned' : 'not-served', last)];
  const reads = touches.filter(({ entry }) => entry.kind === 'read' && entry.step === subject);
  if (reads.length === 0) return [momentOf('not-served', last)];
  return reads.map(({ entry, access }) => ({
    ...momentOf(access.after === undefined ? 'not-found' : 'read', entry),
    access,
  }));
}

function tellMoment(moment: ItemMoment, isSubject: boolean, { printer, formatTime }: Telling): ItemEvent {
  const { kind, at, isInitial, access, ttl, commit } = moment;
  const step = kind === 'expired' ? ttl?.step : moment.step;
  const isWrite = kind !== 'read' && kind !== 'unchanged';
  return {
    kind,
    time: formatTime(at),
    isSubject,
    isInitial,
    actor: step && actorOf(step, commit, printer),
    values: access && printer.row(access, isWrite),
    ttl: tellTtl(moment, formatTime),
    omitted: 0,
  };
}

function tellTtl(
  { kind, ttl, previousTtl }: ItemMoment,
  formatTime: Telling['formatTime'],
): ItemEvent['ttl'] {
  if (!ttl) return previousTtl && { effect: 'removed' };
  const { setAt, endsAt } = ttl;
  const period = {
    length: formatStoryTime(endsAt - setAt, 2),
    from: formatTime(setAt),
    until: formatTime(endsAt),
  };
  if (kind === 'expired') return { effect: 'ended', ...period };
  const isKept = ttl === previousTtl || kind === 'lost-in-failover';
  return { effect: isKept ? 'kept' : 'set', ...period };
}

/** Undefined if the step happened to a component. */
function actorOf(step: TrailStep, commit: TrailStep | undefined, printer: ValuePrinter): Actor | undefined {
  const { attempt, causes, line } = step;
  const names = [...new Set(causes.map(({ name }) => name))];
  const name = attempt?.handler ?? names[0];
  if (name === undefined) return undefined;
  const role = attempt?.role ?? 'client';
  const hasInput = role === 'service' || role === 'worker';
  return {
    role,
    run: hasInput ? `${name}(${printer.print(attempt?.input)})` : name,
    sources: role === 'worker' ? names : [],
    call: printer.call(step),
    line,
    note: commit?.isFault ? commit.note : step.note,
    target: targetOf(step),
  };
}
