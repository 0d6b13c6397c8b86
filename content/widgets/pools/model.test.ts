import { expect, test } from 'vitest';
import { pools, type State } from './model.ts';
import { sentence } from './say.ts';

const start: State = { rate: 1000, threads: 200, connections: 20, elsewhereMs: 40, databaseMs: 10 };

test('1,000 requests per second with 10 of 50 ms in the database use 10 connections and 50 threads', () => {
  const { done, connected, working, free, narrow } = pools(start);
  expect([done, connected, connected + working, free, narrow]).toEqual([1000, 10, 50, 150, 'nothing']);
});

test('when the database slows to 100 ms, 100 connections are needed and the thread pool is exhausted', () => {
  const slow = pools({ ...start, databaseMs: 100 });
  expect(slow).toMatchObject({
    done: 200,
    connectionsNeeded: 100,
    connected: 20,
    working: 8,
    waiting: 172,
    free: 0,
    outside: Infinity,
    narrow: 'connections',
  });
});

test('too few threads leave connections idle, and requests queue for a thread', () => {
  const few = pools({ ...start, threads: 20 });
  expect(few).toMatchObject({ done: 400, connected: 4, waiting: 0, outside: Infinity, narrow: 'threads' });
});

test('every thread is working, waiting or idle', () => {
  for (const databaseMs of [1, 10, 20, 100, 500]) {
    const { connected, working, waiting, free } = pools({ ...start, databaseMs });
    expect(connected + working + waiting + free).toBeCloseTo(200);
  }
});

test('the summary reports idle connections only if there are some, and counts them by Little’s law', () => {
  const told = (change: Partial<State>) => sentence({ ...start, ...change }, pools({ ...start, ...change }));
  const full = { threads: 100, rate: 2200 };
  expect(told(full)).toContain('both pools are full');
  for (const larger of [{ threads: 200 }, { connections: 40 }])
    expect(pools({ ...start, ...full, ...larger }).done).toBe(pools({ ...start, ...full }).done);
  expect(told({ threads: 20 })).toContain(`while ${20 - 400 * 0.01} of 20 connections are idle`);
  expect(told({ databaseMs: 100 })).toContain('172 of 200 threads do nothing but wait');
});
