import fc from 'fast-check';
import { expect, test } from 'vitest';
import { run } from '../handlers-fixture.ts';
import { play, runOnce } from './stores-fixture.ts';

test('an object store behaves like a map with expiry times', async () => {
  const step = fc.record({
    method: fc.constantFrom('put', 'get', 'has', 'delete'),
    key: fc.constantFrom('a', 'a/b', '__proto__'),
    value: fc.constantFrom<unknown>('', 'text', null, { a: [1] }),
    ttlMs: fc.constantFrom(undefined, -1, 0, 3, 10, Infinity),
  });
  const property = fc.asyncProperty(fc.array(step, { minLength: 150, maxLength: 150 }), (steps) =>
    play({ objects: {} }, async ({ objects }, { now, sleep }) => {
      const model = new Map<string, { value: unknown; until: number }>();
      for (const { method, key, value, ttlMs } of steps) {
        const isPresent = (model.get(key)?.until ?? 0) > now();
        if (method === 'get')
          expect(await objects.get(key)).toEqual(isPresent ? model.get(key)?.value : undefined);
        else if (method === 'has') expect(await objects.has(key)).toBe(isPresent);
        else if (method === 'put') {
          await objects.put(key, value, { ttlMs });
          model.set(key, { value, until: now() + (ttlMs ?? Infinity) });
        } else {
          await objects.delete(key);
          model.delete(key);
        }
        await sleep(1);
      }
    }),
  );
  await fc.assert(property, { numRuns: 8, seed: 1, endOnFailure: true });
});

test('an expired object costs no storage', async () => {
  const storedWith = async (ttlMs: number) => {
    const { parts } = await runOnce({ objects: {} }, ({ objects }) => objects.put('a', 'text', { ttlMs }));
    return parts['objects']?.storedGb;
  };
  expect(await storedWith(1_000)).toBe(0);
  expect(await storedWith(60_000)).toBeGreaterThan(0);
});

test('a CDN does not keep an object beyond its TTL', async () => {
  const histories = new Set<string>();
  const { parts } = await run({
    parts: {
      users: { calls: [{ to: 'api' }, { to: 'cdn' }] },
      api: { calls: [{ to: 'objects' }] },
      cdn: { calls: [{ to: 'objects' }] },
      objects: {},
    },
    rates: { read: 0.01, write: 3 },
    handlers: () => ({
      async write(key, { objects }) {
        await objects.put(key, 'text', { ttlMs: 900 });
        return objects.downloadUrl(key);
      },
    }),
    workload: (world) => ({
      arrivals: {
        async write() {
          const url = (await world.call('write', String(world.random.uint32()))).output;
          const first = await world.download('read', url);
          const second = await world.download('read', url);
          await world.sleep(900);
          const late = await world.download('read', url);
          histories.add(JSON.stringify([first.output, second.output, late.output]));
        },
      },
    }),
  });
  expect(histories).toEqual(new Set(['["text","text",null]']));
  expect(parts['cdn']?.hitRatio).toBeGreaterThan(0);
});
