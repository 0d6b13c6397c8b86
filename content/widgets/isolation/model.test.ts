import { expect, test } from 'vitest';
import { Database, play, type Event, type Level, type State } from './model.ts';
import { plots, type Story, type Who } from './stories.ts';
import postgres from './postgres.json' with { type: 'json' };

/**
 * Encodes a result as in `postgres.json`: the number read, `w` written, `-` no-op, `c` committed, `~`
 * blocked, `!` error.
 */
function codeOf({ who, label, is }: Event): string {
  if (is === 'waits') return `${who}~`;
  if (is === 'failed') return `${who}!`;
  if (label === 'commits') return `${who}c`;
  if (label === 'stays') return `${who}-`;
  return /^(Ana|Ben|Cem): /.test(label) ? `${who}w` : `${who}${/\d+$/.exec(label)?.[0] ?? '?'}`;
}

test('the model matches PostgreSQL 15.18 for every interleaving at every isolation level', () => {
  let count = 0;
  for (const [name, runs] of Object.entries(postgres)) {
    const [story, level] = name.split(' ') as [Story, Level];
    for (const [order, expected] of Object.entries(runs)) {
      const database = new Database({ story, level });
      for (const who of order as Iterable<Who>) if (database.people[who].is !== 'failed') database.step(who);
      const table = Object.values(database.table).map(
        ({ onCall, nights }) => `${onCall ? 'on' : 'off'}${nights}`,
      );
      expect(`${database.events.map(codeOf).join(' ')} → ${table.join(',')}`, `${name} ${order}`).toBe(
        expected,
      );
      count += 1;
    }
  }
  expect(count).toBe(150);
});

const wrong = (state: State) => {
  const { table, people } = play(state);
  return plots[state.story].wrong(table, { a: people.a.read, b: people.b.read });
};

test('each stricter level prevents more anomalies', () => {
  const orders = { leave: 'ababab', nights: 'ababab', report: 'abbaa' } as const;
  const levels = ['committed', 'repeatable', 'serializable'] as const;
  const goesWrong = (story: Story) =>
    levels.filter((level) => wrong({ story, level, order: orders[story] + 'bbb' }) !== undefined);
  expect(goesWrong('report')).toEqual(['committed']);
  expect(goesWrong('nights')).toEqual(['committed']);
  expect(goesWrong('leave')).toEqual(['committed', 'repeatable']);
});

test('an aborted transaction is retried and then sees the changes of the other', () => {
  const { table, events } = play({ story: 'leave', level: 'serializable', order: 'abababbbb' });
  expect(events.map(codeOf).join(' ')).toBe('a2 b2 aw bw ac b! b1 b- bc');
  expect(table['Ben']?.onCall).toBe(true);
});
