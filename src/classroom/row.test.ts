import { expect, it } from 'vitest';
import type { Kata } from '../domain/kata/kata.ts';
import type { Failure, Report } from '../domain/report.ts';
import type { LedgerEntry } from './ledger.ts';
import { toRow } from './row.ts';

it.each([
  ['syntax', 'Invalid token (a.ts, line 3)'],
  ['error', 'Invalid token'],
] as const)('formats a first failure of kind %s as %j', (kind, expected) => {
  const death: Failure = { kind, message: 'Invalid token', location: { file: 'a.ts', line: 3, column: 1 } };
  const report: Report = { run: 'run', state: 'failed', stages: [], death };
  const row = toRow({ submission: 'ada', report } as LedgerEntry, { stages: [] } as unknown as Kata);
  expect(row.firstFailure?.message).toBe(expected);
});
