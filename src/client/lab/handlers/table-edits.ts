import { nameSchema, type TableDefinition } from '../../../lab/model/tables.ts';

/** Renames an entry in its place or, without `to`, removes it. */
export function renameKey<Value>(record: Record<string, Value>, from: string, to = ''): typeof record {
  const entries = Object.entries(record).map(([key, value]) => [key === from ? to : key, value] as const);
  return Object.fromEntries(entries.filter(([key]) => key !== ''));
}

/** Renames a column in the table, its keys and its indexes. Without `to`, removes it, and an index that had only it. */
export function renameColumn(table: TableDefinition, from: string, to?: string): TableDefinition {
  const rename = (list: string[]): string[] => list.flatMap((name) => (name === from ? (to ?? []) : name));
  return {
    columns: renameKey(table.columns, from, to),
    partitionKey: rename(table.partitionKey),
    sortKey: rename(table.sortKey),
    indexes: table.indexes
      .map((index) => ({ ...index, columns: rename(index.columns) }))
      .filter(({ columns }) => columns.length > 0),
  };
}

/** Why a table or a column cannot have this name. Empty if it can. */
export function nameProblem(name: string, taken: object): string {
  if (Object.hasOwn(taken, name)) return `“${name}” is taken.`;
  const { error } = nameSchema.safeParse(name);
  return error ? `“${name}” ${error.issues[0]?.message ?? ''}.` : '';
}
