import { expect, it } from 'vitest';
import { outcome } from './promises.ts';
import { sharedStore, type Store } from './store.ts';
import { virtualTime } from './virtual-time.ts';

const latency = { low: 1, high: 1 };

/** Increments a shared counter. `compares` says whether it retries after a failed compare-and-set. */
const addOne = async (store: Store, compares: boolean): Promise<void> => {
  const { value } = await store.get('count');
  const hasStored = await store.compareAndSet('count', value, Number(value ?? 0) + 1);
  if (!hasStored && compares) await addOne(store, compares);
};

it.each([
  [true, 20],
  [false, 13],
])('loses updates unless clients retry a failed compare-and-set (retries: %s)', async (compares, sum) => {
  const time = virtualTime();
  const store = sharedStore(time, { seed: 7 });
  const ten = async (client: Store) => {
    for (let i = 0; i < 10; i++) await addOne(client, compares);
  };
  await time.finish(Promise.all([ten(store.client('a')), ten(store.client('b'))]));
  expect(store.contents()).toEqual({ count: sum });
});

it('stores copies, compares by value, and expires keys on its own clock', async () => {
  const time = virtualTime();
  const store = sharedStore(time, { latency, now: () => time.now() + 1_000 });
  const { get, compareAndSet } = store.client('a');
  const value = { a: 1, b: [2] };
  const stored = compareAndSet('k', undefined, value, 10);
  value.b.push(3);
  expect(await time.finish(stored)).toBe(true);
  expect(await time.finish(get('k'))).toEqual({ value: { a: 1, b: [2] }, now: 1_003 });
  expect(await time.finish(compareAndSet('k', { b: [2], a: 1 }, 5, 10))).toBe(true);
  expect(await time.finish(compareAndSet('k', undefined, 6))).toBe(false);
  await time.pass(7);
  expect(store.contents()).toEqual({});
  expect(await time.finish(get('k'))).toMatchObject({ value: undefined });
  await expect(compareAndSet('k', undefined, NaN)).rejects.toThrow('a store must be plain JSON data');
  await expect(compareAndSet('k', undefined, 1, 0)).rejects.toThrow(RangeError);
});

it('rejects calls during an outage, but applies a call whose response is lost', async () => {
  const time = virtualTime();
  const lines: string[] = [];
  const outage = { kind: 'outage', at: 2, for: 2, client: 'a' } as const;
  const store = sharedStore(time, { latency, faults: [outage], tell: (line) => void lines.push(line) });
  const a = store.client('a');
  const b = store.client('b');
  await expect(time.finish(a.compareAndSet('k', undefined, 1))).rejects.toThrow('did not respond');
  await expect(time.finish(a.compareAndSet('k', 1, 2))).rejects.toThrow('did not respond');
  expect(await time.finish(b.get('k'))).toEqual({ value: 1, now: 5 });
  expect(lines).toEqual([
    "1 ms: a: compareAndSet('k', undefined, 1) → true",
    "2 ms: a: compareAndSet('k', undefined, 1) is applied, but the response is lost",
    "3 ms: a: compareAndSet('k', 1, 2) is lost",
    "5 ms: b: get('k') → { value: 1, now: 5 }",
  ]);
  expect(await time.finish(a.compareAndSet('k', 1, 2))).toBe(true);
  expect(store.calls()).toBe(4);
});

it('delays responses, or loses requests and responses, while a fault is active', async () => {
  const time = virtualTime();
  const faults = [
    { kind: 'slow', at: 0, for: 50, by: 100 },
    { kind: 'loss', at: 200, rate: 0.25 },
  ] as const;
  const client = sharedStore(time, { latency, faults }).client('a');
  await time.finish(client.get('k'));
  expect(time.now()).toBe(102);
  await time.pass(98);
  const tries = Array.from({ length: 200 }, (_, i) => client.compareAndSet(String(i), undefined, i));
  await time.pass(10);
  const ends = await Promise.all(tries.map(outcome));
  const again = Array.from({ length: 200 }, (_, i) => client.get(String(i)));
  await time.pass(10);
  expect(ends.filter(({ state }) => state === 'rejected').length).toBeGreaterThan(60);
  expect((await Promise.all(again.map(outcome))).some(({ state }) => state === 'resolved')).toBe(true);
});
