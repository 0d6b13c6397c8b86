import { expect, test } from 'vitest';
import { Database, simulate, type StatementEvent, type Level, type State } from './model.ts';
import { scenarios, type ScenarioName, type TransactionId } from './scenarios.ts';
import postgres from './postgres.json' with { type: 'json' };

/**
 * Encodes a result as in `postgres.json`: the number read, `w` written, `-` no-op, `c` committed, `~`
 * blocked, `!` error.
 */
function encodeEvent({ transactionId, label, status }: StatementEvent): string {
  if (status === 'blocked') return `${transactionId}~`;
  if (status === 'aborted') return `${transactionId}!`;
  if (label === 'commits') return `${transactionId}c`;
  if (label === 'stays') return `${transactionId}-`;
  return /^(Ana|Ben|Cem): /.test(label)
    ? `${transactionId}w`
    : `${transactionId}${/\d+$/.exec(label)?.[0] ?? '?'}`;
}

test('the model matches PostgreSQL 15.18 for every interleaving at every isolation level', () => {
  let count = 0;
  for (const [name, runs] of Object.entries(postgres)) {
    const [story, level] = name.split(' ') as [ScenarioName, Level];
    for (const [order, expected] of Object.entries(runs)) {
      const database = new Database({ story, level });
      for (const transactionId of order as Iterable<TransactionId>)
        if (database.transactions[transactionId].status !== 'aborted') database.step(transactionId);
      const table = Object.values(database.table).map(
        ({ onCall, nights }) => `${onCall ? 'on' : 'off'}${nights}`,
      );
      expect(`${database.events.map(encodeEvent).join(' ')} → ${table.join(',')}`, `${name} ${order}`).toBe(
        expected,
      );
      count += 1;
    }
  }
  expect(count).toBe(150);
});

const findAnomaly = (state: State) => {
  const { table, transactions } = simulate(state);
  return scenarios[state.story].findAnomaly(table, { a: transactions.a.reads, b: transactions.b.reads });
};

test('each stricter level prevents more anomalies', () => {
  const orders = { leave: 'ababab', nights: 'ababab', report: 'abbaa' } as const;
  const levels = ['committed', 'repeatable', 'serializable'] as const;
  const levelsWithAnomaly = (story: ScenarioName) =>
    levels.filter((level) => findAnomaly({ story, level, order: orders[story] + 'bbb' }) !== undefined);
  expect(levelsWithAnomaly('report')).toEqual(['committed']);
  expect(levelsWithAnomaly('nights')).toEqual(['committed']);
  expect(levelsWithAnomaly('leave')).toEqual(['committed', 'repeatable']);
});

test('an aborted transaction is retried and then sees the changes of the other', () => {
  const { table, events } = simulate({ story: 'leave', level: 'serializable', order: 'abababbbb' });
  expect(events.map(encodeEvent).join(' ')).toBe('a2 b2 aw bw ac b! b1 b- bc');
  expect(table['Ben']?.onCall).toBe(true);
});
