/** Lessons with SQL blocks, as MDX. */
export const sql = (options: string, text: string): string => `\`\`\`sql ${options}\n${text}\n\`\`\`\n`;

export const table = sql(
  'hidden',
  'CREATE TABLE t AS SELECT n AS id, n % 2000 AS k FROM generate_series(1, 4000) n; ANALYZE t',
);
export const query = 'SELECT id FROM t WHERE k = 7 ORDER BY id';
export const index = 'CREATE INDEX ON t (k);';
export const goal = (given: string, checked: string, solution: string): string =>
  table + sql('run goal="Faster" pages=10', given) + sql('check', checked) + sql('solution', solution);
export const fasterQuery = goal(query, 'INSERT INTO t VALUES (0, 7); :query', index + query);
