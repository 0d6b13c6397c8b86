import { isDeepStrictEqual } from 'node:util';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Scored, Stored } from '../handler-api.ts';
import { run } from '../handlers-fixture.ts';
import { Journal } from '../story/journal.ts';
import { CacheNodes, type CacheEntry } from './cache-nodes.ts';
import { play } from './stores-fixture.ts';

/** A key's first letter is its type, because a call for another type would end the run. */
const keyOf = (type: string) => fc.constantFrom(`${type}1`, `${type}2`);
const keysOf = (type: string) => fc.oneof(keyOf(type), fc.subarray([`${type}1`, `${type}2`]));
const some = (shape: Record<string, fc.Arbitrary<unknown>>) => fc.record(shape, { requiredKeys: [] });
const call = (method: string, ...args: fc.Arbitrary<unknown>[]) =>
  fc.tuple(fc.constant(method), fc.tuple(...args));

const value = fc.constantFrom<unknown>(1, '1', null, [1], { a: 1, b: 2 }, { b: 2, a: 1 }, { a: 1 });
const ttlMs = fc.constantFrom(undefined, -1, 0, 5, 40, Infinity);
const member = fc.constantFrom<string | number>('a', 'b', '1', 1, 2, 10);
const amount = fc.integer({ min: -2, max: 2 });
const scored = fc.record({ member, score: amount });
const max = fc.integer({ min: 1, max: 5 });
const ifPresent = fc.boolean();
const ifEquals = fc.option(value, { nil: undefined });
const readable = fc.oneof(keyOf('v'), keyOf('n'), keyOf('l'));
const anyCall = fc.oneof(
  call('get', readable),
  call('getMany', fc.array(readable)),
  call('set', keyOf('v'), value, some({ ttlMs, ifAbsent: fc.boolean(), ifEquals })),
  call('delete', fc.oneof(readable, keyOf('s'))),
  call('delete', keyOf('v'), fc.record({ ifEquals })),
  call('increment', keyOf('n'), amount, some({ ttlMs })),
  call('prepend', keysOf('l'), value, fc.record({ max, ifPresent, ttlMs })),
  call('sortedAdd', keysOf('s'), fc.oneof(scored, fc.array(scored)), some({ max, ifPresent, ttlMs })),
  call('sortedIncrement', keyOf('s'), member, amount, some({ ttlMs })),
  call('sortedRemove', keysOf('s'), member),
  call('sortedRange', keyOf('s'), some({ offset: fc.nat(3), limit: fc.nat(4), descending: fc.boolean() })),
  call('sortedScore', keyOf('s'), member),
);

const members = [1, 2, 10, '1', 'a', 'b'];
const byRank = (a: Scored, b: Scored): number =>
  a.score - b.score || members.indexOf(a.member) - members.indexOf(b.member);

/** A sorted set is an array here. */
function createModel(now: () => number): Stored {
  const entries = new Map<string, { value: Stored; until: number }>();
  const find = (key: string) => ((entries.get(key)?.until ?? 0) > now() ? entries.get(key) : undefined);
  const get = (key: string): Stored => find(key)?.value;
  const meets = (key: string, options: Stored) =>
    !('ifEquals' in options) || isDeepStrictEqual(get(key), options.ifEquals);
  const change = (keys: string | string[], options: Stored, next: (old: Stored) => unknown) => {
    for (const key of [keys].flat()) {
      const until = find(key)?.until ?? now() + (options.ttlMs ?? Infinity);
      if (find(key) || !options.ifPresent) entries.set(key, { value: next(get(key)), until });
    }
  };
  const model = {
    get,
    getMany: (keys: string[]) => keys.map(get),
    set(key: string, given: unknown, options: Stored) {
      if ((options.ifAbsent && find(key)) || !meets(key, options)) return false;
      entries.set(key, { value: given, until: now() + (options.ttlMs ?? Infinity) });
      return true;
    },
    delete(key: string, options?: Stored) {
      const isDeleted = find(key) !== undefined && meets(key, options ?? {}) && entries.delete(key);
      return options && isDeleted;
    },
    increment(key: string, added: number, options: Stored) {
      const sum = (get(key) ?? 0) + added;
      change(key, options, () => sum);
      return sum;
    },
    prepend: (keys: string[], given: unknown, options: Stored) =>
      change(keys, options, (old = []) => [given, ...old].slice(0, options.max)),
    sortedAdd: (keys: string | string[], added: Scored | Scored[], options: Stored) =>
      change(keys, options, (old: Scored[] = []) => {
        const latest = new Map([old, added].flat().map((item) => [item.member, item]));
        return [...latest.values()].sort(byRank).slice(-(options.max ?? Infinity));
      }),
    sortedIncrement(key: string, name: string, added: number, options: Stored) {
      const score: number = (model.sortedScore(key, name) ?? 0) + added;
      model.sortedAdd(key, { member: name, score }, options);
      return score;
    },
    sortedRemove: (keys: string[], name: string) =>
      change(keys, { ifPresent: true }, (old: Scored[]) => old.filter((item) => item.member !== name)),
    sortedRange(key: string, { offset = 0, limit = Infinity, descending }: Stored) {
      const ranked = descending ? get(key)?.toReversed() : get(key);
      return ranked?.slice(offset, offset + limit);
    },
    sortedScore: (key: string, name: string) => get(key)?.find((item: Scored) => item.member === name)?.score,
  };
  return model;
}

test('a cache behaves like a map with expiry times', async () => {
  const calls = fc.array(anyCall, { minLength: 300, maxLength: 300 });
  const property = fc.asyncProperty(fc.integer({ min: 1, max: 3 }), calls, (nodes, all) =>
    play({ cache: { nodes } }, async ({ cache }, { now, sleep }) => {
      const model = createModel(now);
      for (const [method, args] of all) {
        expect(await cache[method](...args)).toEqual(model[method](...args));
        await sleep(1);
      }
    }),
  );
  await fc.assert(property, { numRuns: 8, seed: 1, endOnFailure: true });
});

test('a full node evicts the entry that was used least recently', () => {
  const cache = new CacheNodes({ instances: [{}], config: { entries: 2 } } as never, new Journal(() => 0));
  const entry: CacheEntry = { value: 1, kb: 0, expiresAt: Infinity, writer: [] };
  cache.set('a', entry);
  cache.set('b', entry);
  cache.get('a', 0);
  cache.set('c', entry);
  expect(['a', 'b', 'c'].filter((key) => cache.get(key, 0))).toEqual(['a', 'c']);
});

test('a numeral can be incremented, and a value keeps a key called `__proto__`', () =>
  play({ cache: {} }, async ({ cache }) => {
    await cache.set('count', '5');
    expect(await cache.increment('count')).toBe(6);
    const text = '{"__proto__":{"a":1}}';
    await cache.set('parsed', JSON.parse(text));
    expect(JSON.stringify(await cache.get('parsed'))).toBe(text);
  }));

test('each further member of a sorted set adds 1 % to the service time', async () => {
  const items = Array.from({ length: 101 }, (_, score) => ({ member: score, score }));
  const { handlers } = await run({
    parts: { cache: {} },
    rates: { read: 0.01, write: 5 },
    handlers: () => ({
      async write(_, { cache }) {
        await cache.sortedAdd('top', items);
        await cache.sortedRange('top', { limit: 51 });
        await cache.sortedScore('top', 1);
      },
    }),
    workload: (world) => ({ arrivals: { write: () => world.call('write', {}) } }),
  });
  const shares = handlers.calls.map(({ call: name, share }) => [name, share * 4.5]);
  expect(shares).toEqual([
    ['cache.sortedAdd', expect.closeTo(2)],
    ['cache.sortedRange', expect.closeTo(1.5)],
    ['cache.sortedScore', expect.closeTo(1)],
  ]);
});
