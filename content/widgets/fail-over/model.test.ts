import { expect, test } from 'vitest';
import { diesAt, failOver, lostOf, type State } from './model.ts';

const start: State = { wait: 0, lagAMs: 50, lagBMs: 120, everyMs: 10, away: 0, promote: 'most' };

test('asynchronous replication loses the acknowledged writes of the last 50 ms', () => {
  expect(lostOf(failOver(start)).map(({ at }) => at)).toEqual([260, 270, 280, 290]);
  expect(failOver(start).latency).toBe(0);
});

test('waiting for one follower adds 100 ms per write, and loses nothing if the most up-to-date one is promoted', () => {
  const one = { ...start, wait: 1 };
  expect(lostOf(failOver(one))).toEqual([]);
  expect(failOver(one).latency).toBe(100);
  expect(lostOf(failOver({ ...one, promote: 'other' }))).toHaveLength(2);
});

test('waiting for all followers loses nothing whichever is promoted, but one follower down blocks all writes', () => {
  const all = { ...start, wait: 2 };
  for (const promote of ['most', 'other'] as const) expect(lostOf(failOver({ ...all, promote }))).toEqual([]);
  const stopped = failOver({ ...all, away: 1 });
  expect(stopped.latency).toBe(Infinity);
  expect(stopped.writes.filter(({ told }) => told !== undefined)).toEqual([]);
});

test('without a follower, every acknowledged write is lost', () => {
  const alone = failOver({ ...start, away: 2 });
  expect(alone.leader).toBe(undefined);
  expect(lostOf(alone)).toHaveLength(30);
});

test('a write is acknowledged after the round trip to the followers, at both ends of every slider', () => {
  for (const lagAMs of [5, 500])
    for (const lagBMs of [5, 500])
      for (const everyMs of [5, 50])
        for (const wait of [1, 2]) {
          const outcome = failOver({ ...start, wait, lagAMs, lagBMs, everyMs });
          const told = outcome.writes.map(({ at }) => {
            const answers = [lagAMs, lagBMs].map((lag) => {
              const copied = at + lag;
              return copied + lag;
            });
            const last = wait === 1 ? Math.min(...answers) : Math.max(...answers);
            return last <= diesAt ? last : undefined;
          });
          expect(outcome.writes.map((write) => write.told)).toEqual(told);
          expect(lostOf(outcome)).toEqual([]);
        }
});
