/** The items that bear on a call: those that it used, and the rows that a query could have returned. */
import type { ChangeKind, Relation } from '../../model/item-history.ts';
import { matches, type Filter } from '../stores/query.ts';
import type { StoredRow } from '../stores/sorted-rows.ts';
import { itemOf } from '../story/journal.ts';
import type { Access, TrailStep } from '../trail.ts';
import type { ItemLog, LogEntry } from './item-log.ts';
import { byTime, changesOf, type TimelineChange, type Touch } from './timeline.ts';

export interface Item extends Pick<Access, 'table' | 'key'> {
  id: string;
  touches: Touch[];
  changes: TimelineChange[];
}

export type RelatedItem = Item & { relation: Relation };

/** The items that these entries name. */
export function collectItems({ clock }: ItemLog, entries: readonly LogEntry[]): Item[] {
  const items = new Map<string, Item>();
  for (const entry of entries) {
    for (const access of entry.list()) {
      const id = itemOf(entry, access);
      const item = items.get(id) ?? { id, table: access.table, key: access.key, touches: [], changes: [] };
      items.set(id, item);
      item.touches.push({ entry, access });
    }
  }
  for (const item of items.values()) item.changes = changesOf(item.touches, clock.now());
  return [...items.values()];
}

/** When a store served a call, as once for each shard. If none did, when it was sent. */
export function servingsOf({ entries }: ItemLog, step: TrailStep): LogEntry[] {
  const own = entries.filter((entry) => entry.step === step);
  const served = own.filter(({ kind }) => kind === 'read' || kind === 'write');
  return served.length > 0 ? served : own;
}

export function findRelatedItems(
  items: readonly Item[],
  step: TrailStep,
  servings: readonly LogEntry[],
): RelatedItem[] {
  const used = items.filter(({ touches }) => touches.some(({ entry }) => entry.step === step));
  const table = step.query ? step.query.table : used[0]?.table;
  const neighbours = items.filter((item) => item.table === table);
  const related = step.query
    ? relateToQuery(neighbours, step, servings)
    : used.map((item): RelatedItem => ({ ...item, relation: 'used' }));
  if (related.some(({ changes }) => changes.length > 0)) return related;
  // What the store did hold shows how its keys are spelt.
  const others = neighbours.filter((item) => lastChangeBefore(item, servings[0])?.value !== undefined);
  return [...related, ...others.reverse().map((item): RelatedItem => ({ ...item, relation: 'other' }))];
}

function lastChangeBefore({ changes }: Item, entry: LogEntry | undefined): TimelineChange | undefined {
  return entry && changes.findLast((change) => byTime(change, entry) < 0);
}

function relateToQuery(rows: readonly Item[], step: TrailStep, servings: readonly LogEntry[]): RelatedItem[] {
  const byValue = new Map<unknown, Item>();
  for (const row of rows) {
    for (const { entry, access } of row.touches) if (entry.step === step) byValue.set(access.after, row);
  }
  const result = (step.result?.value ?? []) as StoredRow[];
  const returned = new Set(result.flatMap((value) => byValue.get(value) ?? []));
  const missed = rows.filter((row) => !returned.has(row));
  return [
    ...[...returned].map((row): RelatedItem => ({ ...row, relation: 'returned' })),
    ...missed.flatMap((row) => {
      const relation = relateMissedRow(row, step.query?.filters ?? [], servings);
      return relation ? [{ ...row, relation }] : [];
    }),
  ];
}

const endings: Partial<Record<ChangeKind, Relation>> = {
  expired: 'expired',
  'expired-at-once': 'expired',
  deleted: 'deleted',
  'lost-in-failover': 'lost',
};

/** The state of a row on its primary when a query did not return it. Undefined if the row has nothing to do with the query. */
function relateMissedRow(
  row: Item,
  filters: readonly Filter[],
  servings: readonly LogEntry[],
): Relation | undefined {
  const fits = (value: unknown, some = filters): boolean =>
    value !== undefined &&
    some.every(({ column }) => column in (value as StoredRow)) &&
    matches(some, value as StoredRow);
  const last = lastChangeBefore(row, servings[0]);
  const earlier = row.changes.slice(0, last ? row.changes.indexOf(last) + 1 : 0);
  const hasMatched = earlier.some(({ value }) => fits(value));
  const everMatches = row.changes.some(({ value }) => fits(value));
  if (everMatches && last !== lastChangeBefore(row, servings.at(-1))) return 'concurrent';
  if (fits(last?.value)) return 'matching';
  if (last && hasMatched) return endings[last.kind] ?? 'changed';
  if (everMatches) return 'later';
  const wasMeantToMatch = row.touches.some(
    ({ entry, access }) => entry.kind === 'sent-write' && fits(access.after),
  );
  if (wasMeantToMatch) return last?.kind === 'expired-at-once' ? 'expired' : 'unwritten';
  const equalities = filters
    .filter((filter) => filter.in)
    .map((filter) => ({ column: filter.column, in: filter.in }));
  return fits(last?.value, equalities) ? 'unmatched' : undefined;
}
