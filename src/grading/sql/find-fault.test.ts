import { expect, it } from 'vitest';
import { findFault } from './find-fault.ts';
import type { CheckRun, StatementOutcome, SqlGoal } from './job.ts';

const inserted: StatementOutcome = { tag: 'INSERT 0 1', rows: [], rowCount: 0, isOrdered: false };
const selected: StatementOutcome = {
  ...inserted,
  tag: 'SELECT 0',
  columns: [{ name: 'id', isNumeric: true }],
};
const rejected = (code: string): StatementOutcome => ({
  ...inserted,
  error: { code, message: 'no', notes: [], offset: 0 },
});

function reasonFor(
  step: StatementOutcome,
  changes: Partial<CheckRun>,
  goal: Partial<SqlGoal> = {},
): string | undefined {
  const expected: CheckRun = {
    errors: [],
    isUncommitted: false,
    changedTables: [],
    changedSchema: [],
    steps: [step],
  };
  const answer = { script: 'TABLE t', query: { text: 'TABLE t', start: 0 } };
  return findFault({
    goal: goal as SqlGoal,
    check: { text: ':query', situation: '' },
    answer,
    expected,
    actual: { ...expected, ...changes },
  })?.reason;
}

it.each<[RegExp, StatementOutcome, Partial<CheckRun>]>([
  [/“t” must keep its rows/, inserted, { changedTables: ['t'] }],
  [/view must stay/, inserted, { changedSchema: ['view'] }],
  [/^Your statement at line 1 must be rejected, but succeeds\.$/, rejected('23505'), { steps: [inserted] }],
  [/fails: no/, rejected('23505'), { steps: [rejected('42601')] }],
  [
    /INSERT 0 0 instead of INSERT 0 1\.\n.*uncommitted/,
    inserted,
    { steps: [{ ...inserted, tag: 'INSERT 0 0' }], isUncommitted: true },
  ],
  [/should return id/, selected, { steps: [{ ...inserted, tag: 'SET' }] }],
])('gives the reason %s', (reason, step, changes) => {
  expect(reasonFor(step, changes)).toMatch(reason);
});

it('accepts a rejection by another kind of constraint', () => {
  expect(reasonFor(rejected('23505'), { steps: [rejected('23P01')] })).toBeUndefined();
});

it('requires fewer pages than the goal names', () => {
  expect(reasonFor(selected, { pages: 4 }, { pages: 5 })).toBeUndefined();
  expect(reasonFor(selected, { pages: 5 }, { pages: 5 })).toContain('reads 5 pages');
});
