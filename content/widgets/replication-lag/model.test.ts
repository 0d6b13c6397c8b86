import { expect, test } from 'vitest';
import { simulateReads, type State } from './model.ts';

const initial: State = { policy: 'any', lagAMs: 200, lagBMs: 1500, everyMs: 400 };
const anomalies = (state: State) => simulateReads(state).map(({ anomaly = '' }) => anomaly);

test('reading from alternating followers violates read-your-writes and monotonic reads', () => {
  expect(anomalies(initial)).toEqual(['own write missing', '', 'gone again', '', '', '']);
});

test('a sticky follower gives monotonic reads, but not read-your-writes', () => {
  expect(anomalies({ ...initial, policy: 'sticky' })).toEqual([
    ...Array(3).fill('own write missing'),
    '',
    '',
    '',
  ]);
});

test('a position token or leader reads prevent both anomalies, and only the token adds waiting', () => {
  const waits = (policy: State['policy']) =>
    simulateReads({ ...initial, policy }).reduce(
      (sum, { sentAt, completedAt }) => sum + completedAt - sentAt,
      0,
    );
  for (const policy of ['token', 'leader'] as const)
    expect(anomalies({ ...initial, policy }), policy).toEqual(Array(6).fill(''));
  expect(waits('token')).toBe(1100 + 300);
  expect(waits('leader')).toBe(0);
});

test('with a token, a follower responds exactly when it has the write, at both ends of every slider', () => {
  for (const lagAMs of [0, 5000])
    for (const lagBMs of [0, 5000])
      for (const everyMs of [100, 1000]) {
        const reads = simulateReads({ policy: 'token', lagAMs, lagBMs, everyMs });
        expect(reads.map(({ node }) => node)).toEqual(['B', 'A', 'B', 'A', 'B', 'A']);
        expect(reads.map(({ completedAt }) => completedAt)).toEqual(
          reads.map(({ node, sentAt }) => Math.max(sentAt, node === 'A' ? lagAMs : lagBMs)),
        );
      }
});

test('without lag there are no anomalies', () => {
  expect(anomalies({ ...initial, lagAMs: 0, lagBMs: 0 })).toEqual(Array(6).fill(''));
});
