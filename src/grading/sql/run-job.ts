import type { PGlite } from '@electric-sql/pglite';
import { loadPostgres, runScript } from './database.ts';
import type { SqlJob, SqlRun } from './job.ts';
import { judge, recordSolution } from './judge.ts';

/** Returns a function that runs one job at a time. A query that never ends can be stopped only by ending the thread. */
export async function createSqlRunner(archive: Uint8Array): Promise<(job: SqlJob) => Promise<SqlRun>> {
  const startEmpty = await loadPostgres(archive);
  let current: PGlite | undefined;
  return async ({ setup, text, goal, continues, skipsOutput }) => {
    const run: SqlRun = { setupErrors: [], results: [], isInTransaction: false };
    async function start(): Promise<PGlite> {
      await current?.close();
      current = await startEmpty();
      run.setupErrors = await runSetup(current, setup);
      return current;
    }
    if (!skipsOutput) {
      const database = continues && current ? current : await start();
      run.results = await runScript(database, text);
      run.isInTransaction = database.isInTransaction();
    }
    if (goal) {
      const expected = goal.expected ?? (await recordSolution(start, goal));
      if (!goal.expected) run.expected = expected;
      run.verdict = await judge(start, goal, expected, text);
    }
    return run;
  };
}

async function runSetup(database: PGlite, setup: string[]): Promise<SqlRun['setupErrors']> {
  const errors: SqlRun['setupErrors'] = [];
  await runScript(database, 'SELECT setseed(0)');
  for (const script of setup) {
    const results = await runScript(database, script);
    const error = results.find((result) => result.error)?.error;
    if (error) await runScript(database, 'ROLLBACK');
    errors.push(error ?? null);
  }
  return errors;
}
