import type { PGlite } from '@electric-sql/pglite';
import { execute, firstColumn, runScript } from './database.ts';
import { saveSettings, watchSchema, watchTables } from './guards.ts';
import type { CheckRun, SqlCheck, SqlGoal, StatementResult } from './job.ts';
import { pagesIn } from './plan.ts';
import { bindParameters, splitStatements, withoutExplain, wordsOf, type Statement } from './statements.ts';

/** A script, and the one of its statements that `:query` and `:result` stand for. */
export interface SqlAnswer {
  script: string;
  query: Statement;
}

/** The statements of a check before and after `:script`. Without that marker, all of them follow the script. */
export function partsOf({ text }: SqlCheck): { before: Statement[]; steps: Statement[]; hasMarker: boolean } {
  const statements = splitStatements(text);
  const marker = statements.findIndex((statement) => statement.text === ':script');
  const hasMarker = marker >= 0;
  return {
    before: hasMarker ? statements.slice(0, marker) : [],
    steps: statements.slice(marker + 1),
    hasMarker,
  };
}

/** Runs a check around an answer, on a fresh `database`, and reports what happened. Results keep `maxRows` rows. */
export async function runCheck(
  database: PGlite,
  goal: SqlGoal,
  check: SqlCheck,
  answer: SqlAnswer,
  maxRows = Infinity,
): Promise<CheckRun> {
  const { before, steps, hasMarker } = partsOf(check);
  const limits = { maxRows, maxValueLength: Infinity };
  const run: CheckRun = { errors: [], isUncommitted: false, changedTables: [], changedSchema: [], steps: [] };
  for (const statement of before) {
    const { error } = await execute(database, statement);
    run.dataError ??= error;
  }

  const keepsRows = goal.keeps !== undefined || goal.pages !== undefined;
  const changedTables = keepsRows ? await watchTables(database, goal.keeps) : undefined;
  const changedSchema = hasMarker ? await watchSchema(database) : undefined;
  const restoreSettings = hasMarker ? await saveSettings(database) : undefined;

  const query = { ...answer.query, text: withoutExplain(answer.query.text) };
  const needsResult = steps.some(({ text }) => text === ':result');
  let returned: StatementResult | undefined;
  for (const statement of splitStatements(answer.script)) {
    const isResult = needsResult && statement.start === query.start;
    const result = await (isResult ? execute(database, query, limits) : execute(database, statement));
    if (isResult) returned = result;
    if (result.error) run.errors.push(result.error);
  }

  run.isUncommitted = await rollBack(database);
  await restoreSettings?.();
  run.changedTables = (await changedTables?.()) ?? [];
  run.changedSchema = (await changedSchema?.()) ?? [];

  const parameters = new Map([[':query', query.text]]);
  let lastText = '';
  for (const step of steps) {
    const bound = { ...step, text: bindParameters(step.text, parameters) };
    const result = step.text === ':result' && returned ? returned : await execute(database, bound, limits);
    const { text, start: _start, notices: _notices, ...outcome } = result;
    run.steps.push({ ...outcome, isOrdered: isSorted(text) });
    lastText = text;
  }
  if (goal.pages !== undefined) run.pages = await countPages(database, lastText);
  return run;
}

/** Whether a statement has an `ORDER BY`, other than that of a window or an aggregate. */
function isSorted(text: string): boolean {
  // For each open parenthesis, whether it holds a query.
  const holdsQuery = [true];
  for (const word of wordsOf(text)) {
    if (word === '(') holdsQuery.push(false);
    else if (word === ')') holdsQuery.pop();
    else if (word === 'select') holdsQuery[holdsQuery.length - 1] = true;
    else if (word === 'order' && holdsQuery.at(-1)) return true;
  }
  return false;
}

/** Ends unfinished transactions, whose locks would block the check. Returns whether there were any. */
async function rollBack(database: PGlite): Promise<boolean> {
  const isOpen = database.isInTransaction();
  const query = "ROLLBACK; SELECT format('ROLLBACK PREPARED %L', gid) FROM pg_prepared_xacts";
  const prepared = await firstColumn(database, query);
  await runScript(database, prepared.join(';'));
  return isOpen || prepared.length > 0;
}

async function countPages(database: PGlite, query: string): Promise<number | undefined> {
  const plan = await firstColumn(database, `EXPLAIN (ANALYZE, BUFFERS) ${query}`);
  if (plan.length === 0) return undefined;
  // The first such line belongs to the plan's root, and includes the nodes below it.
  return pagesIn(plan.find((line) => line.trim().startsWith('Buffers:')) ?? '');
}
