import { expect, test } from 'vitest';
import { expectNear } from '../engine/run-fixture.ts';
import type { Overload } from '../model/overload.ts';
import type { Stored } from './handler-api.ts';
import { run, type Handler } from './handlers-fixture.ts';

const tables = {
  posts: {
    columns: { author: 'number', id: 'number', likes: 'number' },
    partitionKey: ['author'],
    sortKey: ['id'],
  },
};

/** Calls a handler 100 times a second with a new number, on stores that are `slowdown` times as slow as usual. */
async function measure(parts: Stored, write: Handler, slowdown: number) {
  let next = 0;
  const result = await run({
    parts,
    rates: { write: 100 },
    tries: 2,
    objective: { p99Ms: 400 },
    faults: Object.keys(parts).map((part) => ({
      does: 'slow',
      part,
      times: slowdown,
      atMs: 0,
      forMs: 9_000,
    })),
    handlers: () => ({ write }),
    workload: (world) => ({ arrivals: { write: () => world.call('write', (next += 1)) } }),
  });
  return { met: result.met, ...(result.explanation.overloads?.[0] as Overload) };
}

test('the calls are listed by their demand, and the suggested shards carry it', async () => {
  const write: Handler = async (id, { db }) => {
    await db.posts.get({ author: id, id });
    await db.posts.put({ author: id, id, likes: 0 });
  };
  const { demand, sources, sizes, hotKey } = await measure({ db: { tables, cores: 2 } }, write, 20);
  expectNear(demand, 6, 15);
  expect(hotKey).toBeUndefined();
  expect(sources.map(({ name }) => name)).toEqual(['`db.posts.put` in `write`', '`db.posts.get` in `write`']);
  expect(sizes[0]).toHaveProperty('shards');
  expect((await measure({ db: { tables, cores: 2, ...sizes[0] } }, write, 20)).met).toBe(true);
});

test('a hot partition is named, even on a single shard', async () => {
  const write: Handler = (id, { db }) => db.posts.put({ author: 1, id, likes: 0 });
  expect(await measure({ db: { tables, cores: 2 } }, write, 20)).toMatchObject({
    hotKey: 'the partition { author: 1 } of `posts`',
    sizes: [{ cores: 8 }],
  });
});

test('a hot key of a cache is named, and no number of nodes is suggested', async () => {
  const overload = await measure({ cache: { nodes: 2 } }, (_, { cache }) => cache.increment('views'), 200);
  expect(overload).toMatchObject({ hotKey: "'views'", sizes: [{ cores: 4 }] });
});

test('more shards are not suggested for a query that every shard answers', async () => {
  const write: Handler = (id, { db }) => db.posts.query({ id });
  const { sizes } = await measure({ db: { tables, shards: 2, cores: 2 } }, write, 40);
  expect(sizes.flatMap(Object.keys)).toEqual(['cores', 'replicas']);
});

test('the attempts of a handler that conflicts on a hot row count once', async () => {
  const key = { author: 1, id: 1 };
  const write: Handler = async (_, { db }) => {
    for (let attempt = 0; attempt < 10; attempt += 1) {
      const row = await db.posts.get(key);
      if (!row) await db.posts.insert({ ...key, likes: 0 });
      else if (await db.posts.update(key, { likes: row.likes + 1 }, { if: { likes: row.likes } })) return;
    }
  };
  const { resource, demand } = await measure({ db: { tables } }, write, 10);
  expect(resource).toBe('row');
  expectNear(demand, 100, 15);
});
