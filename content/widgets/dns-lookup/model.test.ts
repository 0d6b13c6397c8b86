import { expect, test } from 'vitest';
import {
  secondsUntilExpiry,
  knobs as changeKnobs,
  countLongTtl,
  countStale,
  expiryTimes,
  type State as Change,
} from './change-model.ts';
import { cachedAddresses, resolve, elapsedMs } from './model.ts';

const state = { askMin: 0, ttlS: 3600, moveMin: 30, resolverMs: 5, serverMs: 30 };
const queriedServers = (askMin: number) =>
  resolve({ ...state, askMin })
    .messages.filter(({ kind }) => kind === 'query')
    .map(({ to }) => to);
const latencyMs = (askMin: number) => elapsedMs(resolve({ ...state, askMin }).messages, state);

test('the first lookup starts at the root, the next is a cache hit, and a later one uses the cached delegation', () => {
  expect(queriedServers(0)).toEqual(['resolver', 'root', 'tld', 'shop']);
  expect(queriedServers(10)).toEqual(['resolver']);
  expect(queriedServers(60)).toEqual(['resolver', 'shop']);
  expect([0, 10, 60].map(latencyMs)).toEqual([95, 5, 35]);
});

test('a cached record returns the old address until it expires', () => {
  expect(resolve({ ...state, askMin: 45 })).toMatchObject({ received: 'old', current: 'new', leftS: 900 });
  expect(resolve({ ...state, askMin: 29 })).toMatchObject({ received: 'old', current: 'old' });
  expect(resolve({ ...state, askMin: 60 })).toMatchObject({ received: 'new', current: 'new' });
  expect(resolve({ ...state, askMin: 45, ttlS: 60 })).toMatchObject({
    received: 'new',
    cached: 'delegation',
  });
});

test('the resolver caches the address when it receives it, and the browser does so last', () => {
  const lookup = resolve(state);
  expect([6, 7, 8].map((done) => cachedAddresses(lookup, done))).toEqual([
    {},
    { resolver: 'old' },
    { resolver: 'old', browser: 'old' },
  ]);
});

const initial: Change = { ttlS: 3600, lowS: 60, aheadMin: 0, stubborn: 3, afterMin: 30 };
const staleAfter = (minutes: number, overrides: Partial<Change>) =>
  countStale(expiryTimes({ ...initial, ...overrides }), minutes * 60);

test('without a lowered TTL, half of the resolvers are stale after half a TTL, and no compliant one after a full TTL', () => {
  expect([0, 30, 60, 24 * 60].map((minutes) => staleAfter(minutes, {}))).toEqual([100, 51, 3, 0]);
  expect(staleAfter(30, { stubborn: 0 })).toBe(50);
});

test('lowering the TTL a full TTL ahead limits staleness to the new TTL; half a TTL ahead leaves half stale', () => {
  expect(staleAfter(1, { aheadMin: 60 })).toBe(3);
  expect(staleAfter(1, { aheadMin: 1440 })).toBe(3);
  expect(staleAfter(1, { aheadMin: 30 })).toBe(50);
  expect(staleAfter(0.5, { aheadMin: 60, stubborn: 0 })).toBeCloseTo(50, -1);
});

test('a record that expires before the change is refetched with the lowered TTL', () => {
  expect(secondsUntilExpiry(3600, 1800, 60)).toBe(1800);
  expect(secondsUntilExpiry(1000, 1100, 60)).toBe(20);
  expect(secondsUntilExpiry(1000, 1000, 60)).toBe(60);
});

test('after one lowered TTL, only records cached under the long TTL are still stale', () => {
  for (const aheadMin of [5, 20, 50]) {
    const overrides = { ...initial, aheadMin, stubborn: 0 };
    for (const minutes of [1, 2, 9])
      expect(Math.abs(staleAfter(minutes, overrides) - countLongTtl(overrides, minutes * 60))).toBeLessThan(
        1,
      );
  }
});

test('a link accepts any minute of a day', () => {
  expect(changeKnobs.afterMin.read('59')).toBe(59);
  expect(changeKnobs.aheadMin.read('1441')).toBe(undefined);
});
