import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Stored } from '../handler-api.ts';
import { run } from '../handlers-fixture.ts';
import { play, runOnce } from './stores-fixture.ts';

const table = {
  columns: { group: 'number', id: 'number', name: 'string?', n: 'number' },
  partitionKey: ['group'],
  sortKey: ['id'],
  indexes: [{ columns: ['group', 'name'], unique: true }, { columns: ['n'] }],
};
const tables = { rows: table };

const kinds = ['get', 'query', 'insert', 'put', 'update', 'increment', 'delete'] as const;
const step = fc.record({
  kind: fc.constantFrom(...kinds),
  key: fc.record({ group: fc.nat(1), id: fc.nat(2) }, { noNullPrototype: true }),
  name: fc.constantFrom('a', 'b', null),
  n: fc.nat(3),
  atMost: fc.option(fc.nat(3), { nil: undefined, freq: 2 }),
  ttlMs: fc.constantFrom(undefined, undefined, -1, 0, 3, 10, 30, Infinity),
  pauseMs: fc.constantFrom(0, 1, 3),
  isInTransaction: fc.boolean(),
});
type Step = typeof step extends fc.Arbitrary<infer Value> ? Value : never;

function execute({ rows }: Stored, { kind, key, name, n, atMost, ttlMs }: Step): Promise<unknown> {
  const condition = atMost === undefined ? {} : { if: { n: { lte: atMost } } };
  if (kind === 'get') return rows.get(key);
  if (kind === 'query') return rows.query({ n: { gte: n } }, { orderBy: ['group', 'id'] });
  if (kind === 'update') return rows.update(key, { name, n }, { ...condition, ttlMs });
  if (kind === 'increment') return rows.increment(key, { n }, { ttlMs });
  if (kind === 'delete') return rows.delete(key, condition);
  return rows[kind]({ ...key, name, n }, { ttlMs });
}

class Model {
  #entries: { row: Stored; until: number }[] = [];

  execute({ kind, key, name, n, atMost = Infinity, ttlMs, isInTransaction }: Step, now: number): unknown {
    this.#entries = this.#entries.filter(({ until }) => until > now);
    const old = this.#entries.find(({ row }) => row.group === key.group && row.id === key.id);
    const others = this.#entries.filter((entry) => entry !== old);
    const ttlEnd = now + (ttlMs ?? Infinity);
    const store = (row: Stored, until: number): boolean => {
      const isTaken = others.some((each) => each.row.group === row.group && each.row.name === row.name);
      if (isTaken && row.name !== null && until > now) return false;
      this.#entries = [...others, { row, until }];
      return true;
    };
    const given = { ...key, name, n };
    if (kind === 'get') return old?.row;
    if (kind === 'query') {
      const rows = this.#entries.map(({ row }) => row).filter((row) => row.n >= n);
      return rows.sort((a, b) => a.group - b.group || a.id - b.id);
    }
    if (kind === 'insert') return !old && store(given, ttlEnd);
    if (kind === 'put') return store(given, ttlEnd) ? undefined : 'CallError';
    if (kind === 'increment') {
      const row = { ...key, name: old?.row.name ?? null, n: (old?.row.n ?? 0) + n };
      store(row, old?.until ?? ttlEnd);
      return isInTransaction ? undefined : row;
    }
    if (!old || old.row.n > atMost) return false;
    if (kind === 'update') return store(given, ttlMs === undefined ? old.until : ttlEnd) || 'CallError';
    this.#entries = others;
    return true;
  }
}

test('a table with TTLs and a unique index behaves like a list of rows', async () => {
  const steps = fc.array(step, { minLength: 150, maxLength: 150 });
  const property = fc.asyncProperty(fc.integer({ min: 1, max: 3 }), steps, (shards, all) =>
    play({ db: { tables, shards } }, async ({ db }, { now, sleep }) => {
      const model = new Model();
      for (const each of all) {
        const result = each.isInTransaction
          ? db.transaction((tx: Stored) => execute(tx, each))
          : execute(db, each);
        expect(await result.catch((error: Error) => error.name)).toEqual(model.execute(each, now()));
        if (each.pauseMs > 0) await sleep(each.pauseMs);
      }
    }),
  );
  await fc.assert(property, { numRuns: 12, seed: 1, endOnFailure: true });
});

test('a replica expires a row on time, and follows a write that renews or replaces it', async () => {
  const histories = new Set<string>();
  await run({
    parts: { db: { tables, replicas: 1 } },
    rates: { read: 0.01, write: 3 },
    handlers: () => ({
      write: ({ group, n, ttlMs }, { db }) => db.rows.put({ group, id: 0, n }, { ttlMs }),
      read: async (group, { db }) => (await db.rows.query({ group })).map(({ n }: Stored) => n),
    }),
    workload: (world) => ({
      arrivals: {
        async write() {
          const group = world.random.uint32();
          const seen: unknown[] = [];
          const readAfter = async (ms: number) => {
            await world.sleep(ms);
            seen.push((await world.call('read', group)).output);
          };
          await world.call('write', { group, n: 1, ttlMs: 100 });
          await readAfter(50);
          await readAfter(60);
          await world.call('write', { group, n: 2, ttlMs: 100 });
          // The replica is 10 ms behind, so the row expires there before it is renewed.
          await world.sleep(88);
          await world.call('write', { group, n: 3, ttlMs: 200 });
          await readAfter(7);
          await readAfter(50);
          await readAfter(200);
          histories.add(JSON.stringify(seen));
        },
      },
    }),
  });
  expect(histories).toEqual(new Set(['[[1],[],[],[3],[]]']));
});

test('an expired row costs no storage, even if nothing has looked for it', async () => {
  const storedWith = async (ttlMs: number) => {
    const result = await runOnce({ db: { tables } }, ({ db }) =>
      db.rows.put({ group: 0, id: 0, n: 0 }, { ttlMs }),
    );
    return result.parts['db']?.storedGb;
  };
  expect(await storedWith(1_000)).toBe(0);
  expect(await storedWith(60_000)).toBeGreaterThan(0);
});
