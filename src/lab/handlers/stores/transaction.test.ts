import { isDeepStrictEqual } from 'node:util';
import fc from 'fast-check';
import { afterEach, expect, test, vi } from 'vitest';
import type { Stored } from '../handler-api.ts';
import { run } from '../handlers-fixture.ts';
import { SimulatedDatabase } from './database.ts';
import { clockOf, play } from './stores-fixture.ts';

const tables = {
  rows: { columns: { id: 'number', n: 'number' }, partitionKey: ['id'] },
  done: { columns: { id: 'number' }, partitionKey: ['id'] },
};
const parts = { db: { tables } };

afterEach(() => vi.restoreAllMocks());

const id = fc.nat(5);
const kinds = ['get', 'getTwo', 'query', 'put', 'insert', 'update', 'delete', 'increment'] as const;
const statement = fc.record({ kind: fc.constantFrom(...kinds), id, other: id, pauseMs: fc.nat(4) });
const program = fc.record({
  startMs: fc.nat(120),
  statements: fc.array(statement, { minLength: 1, maxLength: 5 }),
  throws: fc.nat(5).map((draw) => draw === 0),
});
type Statement = typeof statement extends fc.Arbitrary<infer Value> ? Value : never;
type State = Map<number, number>;

/** Every transaction writes values of its own, so a value tells which state it is from. */
async function execute({ rows }: Stored, { kind, id, other }: Statement, n: number): Promise<unknown> {
  if (kind === 'get') return rows.get({ id });
  if (kind === 'getTwo') return Promise.all([rows.get({ id }), rows.get({ id: other })]);
  if (kind === 'query') return rows.query({ id: { gte: id } }, { orderBy: 'id' });
  if (kind === 'update') return rows.update({ id }, { n });
  if (kind === 'delete') return rows.delete({ id });
  if (kind === 'increment') return rows.increment({ id }, { n });
  return rows[kind]({ id, n });
}

function executeInModel(state: State, { kind, id, other }: Statement, n: number): unknown {
  const rowAt = (key: number) => (state.has(key) ? { id: key, n: state.get(key) } : undefined);
  if (kind === 'get') return rowAt(id);
  if (kind === 'getTwo') return [rowAt(id), rowAt(other)];
  if (kind === 'query')
    return [...state.keys()]
      .filter((key) => key >= id)
      .sort((a, b) => a - b)
      .map(rowAt);
  if (kind === 'delete') return state.delete(id);
  const writes = kind === 'insert' ? !state.has(id) : kind !== 'update' || state.has(id);
  if (writes) state.set(id, kind === 'increment' ? (state.get(id) ?? 0) + n : n);
  return kind === 'insert' || kind === 'update' ? writes : undefined;
}

test('transactions are serializable, and no attempt sees a state that never existed', async () => {
  const totals = { committed: 0, cutShort: 0 };
  const programs = fc.array(program, { minLength: 20, maxLength: 30 });
  const property = fc.asyncProperty(fc.integer({ min: 1, max: 3 }), programs, async (shards, all) => {
    const commit = vi.spyOn(SimulatedDatabase.prototype, 'commit').mockClear();
    const attempts = all.map((): unknown[][] => []);
    const succeeded: number[] = [];
    const valueOf = (index: number): number => 1_000 + index ** 2;
    let finalRows: unknown;
    await run({
      parts: { db: { tables, shards } },
      seconds: 1,
      rates: { read: 0.01, write: 5 },
      handlers: (globals) => ({
        read: (_, { db }) => db.rows.query({}, { orderBy: 'id' }),
        async write(index: number, { db }) {
          const { statements, throws } = all[index] as (typeof all)[number];
          await db.transaction(async (tx: Stored) => {
            const seen: unknown[] = [];
            attempts[index]?.push(seen);
            for (const each of statements) {
              seen.push(await execute(tx, each, valueOf(index)).catch(() => 'caught'));
              if (each.pauseMs > 0) await clockOf(globals).sleep(each.pauseMs);
            }
            await tx.done.put({ id: index });
            if (throws) throw new Error('Rolled back');
          });
          succeeded.push(index);
        },
      }),
      workload(world) {
        const waiting = [...all.entries()];
        const send = async ([index, { startMs }]: (typeof waiting)[number]) => {
          await world.sleep(startMs);
          await world.call('write', index);
        };
        return {
          arrivals: { write: () => Promise.all(waiting.splice(0).map(send)) },
          audit: async () => (finalRows = (await world.call('read', {})).output),
        };
      },
    });

    const order = commit.mock.calls.flatMap(([{ table, key }]) =>
      table.name === 'done' ? Number(key.id) : [],
    );
    const replay = (state: State, index: number): unknown[] =>
      all[index]?.statements.map((each) => executeInModel(state, each, valueOf(index))) ?? [];
    const state: State = new Map();
    const history = [new Map(state)];
    for (const index of order) {
      expect(attempts[index]?.at(-1)).toEqual(replay(state, index));
      history.push(new Map(state));
    }
    expect(order.toSorted()).toEqual(succeeded.toSorted());
    expect(finalRows).toEqual(executeInModel(state, { kind: 'query', id: 0, other: 0, pauseMs: 0 }, 0));
    for (const [index, tries] of attempts.entries()) {
      const possible = history.map((past) => replay(new Map(past), index));
      for (const seen of tries) {
        expect(possible.some((each) => isDeepStrictEqual(each.slice(0, seen.length), seen))).toBe(true);
        if (seen.length < (possible[0]?.length ?? 0)) totals.cutShort += 1;
      }
    }
    totals.committed += order.length;
  });
  await fc.assert(property, { numRuns: 15, seed: 1, endOnFailure: true });
  expect(totals.committed).toBeGreaterThan(200);
  expect(totals.cutShort).toBeGreaterThan(50);
});

test('an exception runs the work again if what it read has changed, and is passed on otherwise', () =>
  play(parts, async ({ db }) => {
    const work = async (tx: Stored) => {
      const row = await tx.rows.get({ id: 1 });
      await db.rows.put({ id: 1, n: 7 });
      throw new Error(`It saw ${row?.n}`);
    };
    await expect(db.transaction(work)).rejects.toThrow('It saw 7');
  }));

test('a commit that leaves its reads as they were does not run a transaction again', () =>
  play(parts, async ({ db }) => {
    await db.rows.put({ id: 1, n: 1 });
    const work = vi.fn(async (tx: Stored) => {
      await tx.rows.get({ id: 1 });
      await db.rows.put([
        { id: 1, n: 1 },
        { id: 2, n: 2 },
      ]);
      return tx.rows.get({ id: 2 });
    });
    expect(await db.transaction(work)).toEqual({ id: 2, n: 2 });
    expect(work).toHaveBeenCalledOnce();
  }));

test('a transaction does not see a row both before and after it expires', () =>
  play(parts, async ({ db }, { sleep }) => {
    await db.rows.put({ id: 1, n: 1 }, { ttlMs: 10 });
    const seen: unknown[] = [];
    await db.transaction(async (tx: Stored) => {
      const first = await tx.rows.get({ id: 1 });
      await sleep(20);
      seen.push([first, await tx.rows.get({ id: 1 })]);
    });
    expect(seen).toEqual([[undefined, undefined]]);
  }));

test('parallel statements of one transaction do not conflict with each other', async () => {
  const results = new Set<string>();
  await run({
    parts,
    rates: { read: 0.01, write: 5 },
    handlers: () => ({
      write: (key, { db }) =>
        db.transaction((tx: Stored) =>
          Promise.all([tx.done.insert({ id: key }), tx.done.insert({ id: key })]),
        ),
    }),
    workload: (world) => ({
      arrivals: {
        write: async () => results.add(String((await world.call('write', world.random.uint32())).output)),
      },
    }),
  });
  expect(results).toEqual(new Set(['true,false']));
});

test('a transaction runs again if a row that it has read and incremented is deleted', async () => {
  const named = { columns: { id: 'number', name: 'string', n: 'number' }, partitionKey: ['id'] };
  await play({ db: { tables: { named } } }, async ({ db }) => {
    await db.named.put({ id: 1, name: 'first', n: 0 });
    const outcome = await db.transaction(async (tx: Stored) => {
      if (!(await tx.named.get({ id: 1 }))) return 'gone';
      await tx.named.increment({ id: 1 }, { n: 1 });
      await db.named.delete({ id: 1 });
      await tx.named.get({ id: 2 });
      return 'counted';
    });
    expect(outcome).toBe('gone');
  });
});
