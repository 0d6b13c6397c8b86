import { expect, it } from 'vitest';
import { neighboursOf, tricksOf } from './tricks.ts';

const write = { to: 'store', when: 'write' };
const lookUp = { to: 'cache' };
const miss = { to: 'store', when: 'miss' };
const parts = {
  users: { calls: [{ to: 'app', idempotent: true }] },
  app: { instances: 4, queue: 50, calls: [write, lookUp, miss] },
  cache: {},
  store: {},
};

it('makes each trick once, and keeps a miss with its lookup', () => {
  const before = structuredClone(parts);
  const tricks = Object.fromEntries(
    tricksOf(parts, (id) => id !== 'cache').map((one) => [one.name, one.parts]),
  );
  expect(Object.keys(tricks)).toEqual([
    ...['drop the key of users → app', 'repeat users → app', 'disconnect app', 'bypass app'],
    ...['repeat app → store', 'repeat app → cache', 'move app → cache before store'],
    ...['disconnect cache', 'disconnect store'],
  ]);
  expect(tricks['move app → cache before store']).toHaveProperty('app.calls', [lookUp, miss, write]);
  expect(tricks['repeat app → store']).toHaveProperty('app.calls', [write, write, lookUp, miss]);
  expect(tricks['drop the key of users → app']).toHaveProperty('users.calls.0.idempotent', false);
  expect(tricks['disconnect cache']).toHaveProperty('app.calls', [write, { to: 'store', when: 'read' }]);
  expect(tricks['disconnect cache']).not.toHaveProperty('cache');
  expect(tricks['bypass app']).toHaveProperty('app', parts.app);
  expect(parts).toEqual(before);
});

it('varies the numbers that are not sizes', () => {
  expect(neighboursOf(parts).map(({ name }) => name)).toEqual(['app: queue 40', 'app: queue 63']);
});
