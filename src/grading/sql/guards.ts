/** What a reader's script must leave as it found it. Each function is called before the script, and its result after. */
import type { PGlite } from '@electric-sql/pglite';
import { firstColumn, rowsOf, runScript } from './database.ts';

/** Lower OIDs belong to PostgreSQL's own objects. */
const firstUserOid = '16384';

/** The result names the tables whose rows have changed. Without `names`, it watches every table. */
export async function watchTables(database: PGlite, names?: string[]): Promise<() => Promise<string[]>> {
  const tables = await rowsOf(
    database,
    `SELECT c.oid::regclass, string_agg(quote_ident(attname), ', ')
     FROM pg_class c JOIN pg_attribute ON attrelid = c.oid AND attnum > 0 AND NOT attisdropped
     WHERE relkind IN ('r', 'p') AND NOT relispartition AND c.oid >= ${firstUserOid} GROUP BY c.oid`,
  );
  const columns = new Map(tables.map(([table, list]) => [String(table), String(list)]));
  async function checksumOf(table: string): Promise<string | undefined> {
    const query = `SELECT sum(hashtextextended(ROW(${columns.get(table) ?? `${table}.*`})::text, 0)) FROM ${table}`;
    const [checksum] = await firstColumn(database, query);
    return checksum;
  }
  const before = new Map<string, string | undefined>();
  for (const table of names ?? columns.keys()) before.set(table, await checksumOf(table));
  return async () => {
    const changed: string[] = [];
    // A misspelt name has no checksum. It counts as changed, so that the author's solution fails.
    for (const [table, checksum] of before)
      if (checksum === undefined || checksum !== (await checksumOf(table))) changed.push(table);
    return changed;
  };
}

const rulesQuery = `
  SELECT format('constraint “%s”', conname), pg_get_constraintdef(oid)
  FROM pg_constraint WHERE oid >= ${firstUserOid} AND contype <> 't';
  SELECT format('unique index “%s”', relname), split_part(pg_get_indexdef(oid), ' USING ', 2)
  FROM pg_index JOIN pg_class ON oid = indexrelid WHERE indexrelid >= ${firstUserOid} AND indisunique;
  SELECT format('trigger “%s”', tgname), tgenabled, pg_get_triggerdef(oid), pg_get_functiondef(tgfoid)
  FROM pg_trigger WHERE NOT tgisinternal;
  SELECT format('view “%s”', relname), pg_get_viewdef(oid)
  FROM pg_class WHERE oid >= ${firstUserOid} AND relkind = 'v';
  SELECT 'setting “session_replication_role”', current_setting('session_replication_role')`;

/** The result names the constraints, triggers and views that have been dropped, disabled or redefined. */
export async function watchSchema(database: PGlite): Promise<() => Promise<string[]>> {
  const before = await rowsOf(database, rulesQuery);
  return async () => {
    const after = new Set((await rowsOf(database, rulesQuery)).map(String));
    return before.filter((rule) => !after.has(String(rule))).map(([name]) => String(name));
  };
}

/** The result restores how names are resolved and values are printed. A temporary table then hides no real one. */
export async function saveSettings(database: PGlite): Promise<() => Promise<unknown>> {
  const statements = await firstColumn(
    database,
    `SELECT format('SET %s = %L', name, current_setting(name))
     FROM unnest('{DateStyle, IntervalStyle, TimeZone, extra_float_digits}'::text[]) name;
     SELECT format('SET search_path = %s, pg_temp', current_setting('search_path'))`,
  );
  return () => runScript(database, statements.join(';'));
}
