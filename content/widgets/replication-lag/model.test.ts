import { expect, test } from 'vitest';
import { readsOf, type State } from './model.ts';

const start: State = { policy: 'any', lagAMs: 200, lagBMs: 1500, everyMs: 400 };
const anomalies = (state: State) => readsOf(state).map(({ anomaly = '' }) => anomaly);

test('reading from alternating followers violates read-your-writes and monotonic reads', () => {
  expect(anomalies(start)).toEqual(['own write missing', '', 'gone again', '', '', '']);
});

test('a sticky follower gives monotonic reads, but not read-your-writes', () => {
  expect(anomalies({ ...start, policy: 'sticky' })).toEqual([
    ...Array(3).fill('own write missing'),
    '',
    '',
    '',
  ]);
});

test('a position token or leader reads prevent both anomalies, and only the token adds waiting', () => {
  const waits = (policy: State['policy']) =>
    readsOf({ ...start, policy }).reduce((sum, { asked, answered }) => sum + answered - asked, 0);
  for (const policy of ['token', 'leader'] as const)
    expect(anomalies({ ...start, policy }), policy).toEqual(Array(6).fill(''));
  expect(waits('token')).toBe(1100 + 300);
  expect(waits('leader')).toBe(0);
});

test('with a token, a follower responds exactly when it has the write, at both ends of every slider', () => {
  for (const lagAMs of [0, 5000])
    for (const lagBMs of [0, 5000])
      for (const everyMs of [100, 1000]) {
        const reads = readsOf({ policy: 'token', lagAMs, lagBMs, everyMs });
        expect(reads.map(({ node }) => node)).toEqual(['B', 'A', 'B', 'A', 'B', 'A']);
        expect(reads.map(({ answered }) => answered)).toEqual(
          reads.map(({ node, asked }) => Math.max(asked, node === 'A' ? lagAMs : lagBMs)),
        );
      }
});

test('without lag there are no anomalies', () => {
  expect(anomalies({ ...start, lagAMs: 0, lagBMs: 0 })).toEqual(Array(6).fill(''));
});
