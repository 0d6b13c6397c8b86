/** The rows of one shard on its primary and its replicas. */
import { SortedRows, type StoredRow } from './sorted-rows.ts';
import type { TableShape } from './table-shape.ts';

/** The write of one row. */
export interface ShardChange {
  table: TableShape;
  before: StoredRow | undefined;
  after: StoredRow | undefined;
}

/** The end of a row's TTL. `serial` orders those that end together. */
type Expiry = { at: number; serial: number; table: TableShape; row: StoredRow };

/** Apart from the rows, because handlers get copies of those. */
const expiries = new WeakMap<StoredRow, Expiry>();
let lastSerial = 0;

/** Gives a row that has not been stored yet the time at which it expires. */
export function expiring(table: TableShape, row: StoredRow, at: number): StoredRow {
  lastSerial += 1;
  if (at !== Infinity) expiries.set(row, { at, serial: lastSerial, table, row });
  return row;
}

export const expiryOf = (row: StoredRow | undefined): number => (row && expiries.get(row)?.at) ?? Infinity;

/** One server's rows. */
export class Copy {
  /** How many changes of its shard's log it has. */
  applied = 0;
  readonly #tables = new Map<TableShape, SortedRows[]>();
  #expiries = new SortedRows(['at', 'serial']);

  clone(): Copy {
    const clone = new Copy();
    clone.applied = this.applied;
    clone.#expiries = this.#expiries.clone();
    for (const [table, indexes] of this.#tables)
      clone.#tables.set(
        table,
        indexes.map((index) => index.clone()),
      );
    return clone;
  }

  indexesOf(table: TableShape): SortedRows[] {
    let indexes = this.#tables.get(table);
    if (!indexes)
      this.#tables.set(table, (indexes = table.indexes.map(({ columns }) => new SortedRows(columns))));
    return indexes;
  }

  get(table: TableShape, key: StoredRow): StoredRow | undefined {
    return this.indexesOf(table)[0]?.find(key);
  }

  /** Whether another row has one of the unique values of `after`. As in SQL, nulls are distinct. */
  violatesUnique({ table, before, after }: ShardChange): boolean {
    return table.indexes.some(({ columns, unique }, index) => {
      if (!after || unique === 0 || columns.slice(0, unique).some((column) => after[column] === null))
        return false;
      return (this.indexesOf(table)[index]?.find(after, unique) ?? before) !== before;
    });
  }

  apply({ table, before, after }: ShardChange): void {
    for (const index of this.indexesOf(table)) index.replace(before, after);
    this.#expiries.replace(before && expiries.get(before), after && expiries.get(after));
  }

  /** Applies a change from the log. Each copy expires rows by itself, so it may differ from the primary in those. */
  replay({ table, before, after }: ShardChange): void {
    const key = after ?? before;
    if (key) this.apply({ table, before: this.get(table, key), after });
  }

  /** Deletes the rows whose TTL has ended. Returns whether there were any. */
  expire(now: number): boolean {
    for (let count = 0; ; count += 1) {
      const next = this.#expiries.first as Expiry | undefined;
      if (!next || next.at > now) return count > 0;
      this.apply({ table: next.table, before: next.row, after: undefined });
    }
  }
}

export class Shard {
  /** By position in the shard. A replica is made from the primary when the run starts. */
  readonly #copies: Copy[] = [new Copy()];
  /** The changes since then, in the order of their commits. */
  readonly #log: ShardChange[] = [];
  #primary = 0;

  get primary(): Copy {
    return this.copy(this.#primary);
  }

  copy(position: number): Copy {
    return this.#copies[position] ?? this.primary;
  }

  /** Records a change that has been applied to the primary. */
  commit(change: ShardChange): void {
    if (this.#copies.length > 1) this.primary.applied = this.#log.push(change);
  }

  /** A replica applies the log in order, up to `end` or else all of it. */
  replay(position: number, end = Infinity): void {
    const copy = this.copy(position);
    while (copy.applied < Math.min(end, this.#log.length))
      copy.replay(this.#log[copy.applied++] as ShardChange);
  }

  /** Makes one copy the primary, and all others equal to it. Returns the changes that it lacks, which are lost. */
  follow(position: number, copies: number): ShardChange[] {
    const primary = this.copy(position);
    this.#primary = position;
    for (let other = 0; other < copies; other += 1)
      this.#copies[other] = other === position ? primary : primary.clone();
    return this.#log.splice(primary.applied);
  }
}
