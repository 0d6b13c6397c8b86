import { expect, test } from 'vitest';
import { crashAt, simulate, lostWrites, type State } from './model.ts';

const initial: State = { wait: 0, lagAMs: 50, lagBMs: 120, everyMs: 10, away: 0, promote: 'most' };

test('asynchronous replication loses the acknowledged writes of the last 50 ms', () => {
  expect(lostWrites(simulate(initial)).map(({ at }) => at)).toEqual([260, 270, 280, 290]);
  expect(simulate(initial).latency).toBe(0);
});

test('waiting for one follower adds 100 ms per write, and loses nothing if the most up-to-date one is promoted', () => {
  const one = { ...initial, wait: 1 };
  expect(lostWrites(simulate(one))).toEqual([]);
  expect(simulate(one).latency).toBe(100);
  expect(lostWrites(simulate({ ...one, promote: 'other' }))).toHaveLength(2);
});

test('waiting for all followers loses nothing whichever is promoted, but one follower down blocks all writes', () => {
  const all = { ...initial, wait: 2 };
  for (const promote of ['most', 'other'] as const)
    expect(lostWrites(simulate({ ...all, promote }))).toEqual([]);
  const stopped = simulate({ ...all, away: 1 });
  expect(stopped.latency).toBe(Infinity);
  expect(stopped.writes.filter(({ ackedAt }) => ackedAt !== undefined)).toEqual([]);
});

test('without a follower, every acknowledged write is lost', () => {
  const alone = simulate({ ...initial, away: 2 });
  expect(alone.leader).toBe(undefined);
  expect(lostWrites(alone)).toHaveLength(30);
});

test('a write is acknowledged after the round trip to the followers, at both ends of every slider', () => {
  for (const lagAMs of [5, 500])
    for (const lagBMs of [5, 500])
      for (const everyMs of [5, 50])
        for (const wait of [1, 2]) {
          const result = simulate({ ...initial, wait, lagAMs, lagBMs, everyMs });
          const ackTimes = result.writes.map(({ at }) => {
            const acks = [lagAMs, lagBMs].map((lag) => {
              const replicated = at + lag;
              return replicated + lag;
            });
            const last = wait === 1 ? Math.min(...acks) : Math.max(...acks);
            return last <= crashAt ? last : undefined;
          });
          expect(result.writes.map((write) => write.ackedAt)).toEqual(ackTimes);
          expect(lostWrites(result)).toEqual([]);
        }
});
