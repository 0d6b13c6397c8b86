import { expect, test } from 'vitest';
import type { Stored } from '../handler-api.ts';
import { run } from '../handlers-fixture.ts';
import { play } from './stores-fixture.ts';

const posts = {
  columns: { id: 'number', likes: 'number', tags: 'json' },
  partitionKey: ['id'],
  indexes: [{ columns: ['likes'] }],
};
const parts = { db: { tables: { posts } }, cache: {} };
const rows = Array.from({ length: 8 }, (_, id) => ({ id, likes: 0, tags: ['new'] }));

type Use = (context: Stored) => unknown;

function runRepeatedly(use: Use): ReturnType<typeof run> {
  return run({
    parts,
    rates: { read: 0.01, write: 3 },
    handlers: () => ({ write: (_, context) => use(context) }),
    workload: (world) => ({ arrivals: { write: () => world.call('write', {}) } }),
  });
}

test.each<[string[], Use]>([
  [['also writes an index', 'writes 8 rows'], ({ db }) => db.posts.put(rows)],
  [['writes 8 rows'], ({ db }) => db.transaction((tx: Stored) => tx.posts.put(rows))],
  [['looks up 8 keys'], ({ cache }) => cache.getMany(rows.map(({ id }) => `post:${id}`))],
])('the cost of a call is explained with %j', async (reasons, use) => {
  const { handlers } = await runRepeatedly(use);
  expect(handlers.calls.flatMap((call) => call.reasons)).toEqual(reasons);
});

test('a cache counts a hit or a miss for each key', async () => {
  const result = await runRepeatedly(async ({ cache }) => {
    await cache.set('a', 1);
    await cache.getMany(['a', 'b', 'c', 'd']);
  });
  expect(result.parts['cache']?.hitRatio).toBeCloseTo(0.25);
});

test('an update may repeat the key of its row, but not change it', async () => {
  const updateTo = (id: number): Promise<void> =>
    play(parts, async ({ db }) => {
      await db.posts.put(rows);
      await db.posts.update({ id: 1 }, { id, tags: { any: 'shape' } });
      expect(await db.posts.get({ id: 1 })).toEqual({ id: 1, likes: 0, tags: { any: 'shape' } });
    });
  await updateTo(1);
  await expect(updateTo(2)).rejects.toThrow('cannot change `id`');
});
