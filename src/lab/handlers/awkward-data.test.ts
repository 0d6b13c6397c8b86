import { describe, expect, test } from 'vitest';
import { random } from '../../kit/random.ts';
import { isArithmeticSequence, nextNewYear, dateOf, provokeIdCollision, dayMs } from './awkward-data.ts';
import type { Stored } from './handler-api.ts';
import { run, type Setup, type TestWorkload } from './handlers-fixture.ts';

const tables = { ids: { columns: { id: 'string' }, partitionKey: ['id'] } };

function playSetup(handlers: Setup['handlers'], setup: (world: Stored) => Promise<unknown>) {
  const workload: TestWorkload = (world) => ({
    arrivals: {},
    stories: { Data: { setup: () => setup(world) } },
  });
  return run({ parts: { db: { tables } }, handlers, workload, explore: { pauseMs: 500 } });
}

describe('among a billion IDs', () => {
  async function collides(length: number, isChecked: boolean): Promise<boolean> {
    const ids: string[] = [];
    const handlers: Setup['handlers'] = (globals) => ({
      async write(_, { db }) {
        for (;;) {
          const id = Array.from({ length }, () => Math.floor(globals.Math.random() * 36).toString(36)).join(
            '',
          );
          if (!isChecked || (await db.ids.insert({ id }))) return id;
        }
      },
    });
    await playSetup(handlers, (world) =>
      provokeIdCollision(world, 1e9, async () => {
        ids.push((await world.call('write', {})).output);
        return ids.at(-1);
      }),
    );
    return new Set(ids).size < ids.length;
  }

  test('short random ones collide', async () => {
    expect(await collides(8, false)).toBe(true);
  });

  test('long ones do not, nor do short ones that the store checks', async () => {
    expect([await collides(12, false), await collides(8, true)]).toEqual([false, false]);
  });
});

test('a workload is told if repeated random numbers would also repeat a private key', async () => {
  const keysHaveId = async (keyOf: (id: string, uuid: string) => string): Promise<unknown> => {
    let answer: unknown;
    const handlers: Setup['handlers'] = ({ crypto }) => ({
      async write(_, { db }) {
        const id = crypto.randomUUID().slice(0, 6);
        await db.ids.put([{ id }, { id: keyOf(id, crypto.randomUUID()) }]);
        return id;
      },
    });
    await playSetup(handlers, (world) =>
      world.withSameRandomNumbers(
        async () => (await world.call('write', {})).output,
        async (has: boolean) => (answer = has),
      ),
    );
    return answer;
  };
  expect([await keysHaveId((id) => `text/${id}`), await keysHaveId((_, uuid) => uuid)]).toEqual([
    true,
    false,
  ]);
});

test('repeated random numbers give the start of a UUID, but never a whole one', async () => {
  const uuids: string[] = [];
  const handlers: Setup['handlers'] = ({ crypto }) => ({ write: () => uuids.push(crypto.randomUUID()) });
  await playSetup(handlers, (world) => {
    const create = () => world.call('write', {}).then(() => 'id');
    return world.withSameRandomNumbers(create, create);
  });
  expect(new Set(uuids.map((uuid) => uuid.slice(0, 13))).size).toBe(1);
  expect(new Set(uuids).size).toBe(2);
});

test('a counter is recognised behind a multiplication and several instances, and random IDs are not', () => {
  const rng = random(1);
  const idsOf = (numberOf: (index: number) => bigint): string[] =>
    Array.from({ length: 400 }, (_, index) => (numberOf(index) % 36n ** 8n).toString(36).padStart(8, '0'));
  const counterOf = (index: number): bigint => BigInt((index % 3) * 1_000 + Math.floor(index / 3));
  expect(isArithmeticSequence(idsOf((index) => counterOf(index) * 2_176_477_521_739n))).toBe(true);
  expect(isArithmeticSequence(idsOf(() => BigInt(rng.uint32()) * BigInt(rng.uint32())))).toBe(false);
});

test('skipping to a new year takes no longer for a design with a timer that never ends', async () => {
  const dates: string[] = [];
  const handlers: Setup['handlers'] = (globals) => ({
    async write() {
      const tick = (): unknown => globals.setTimeout(tick, 100);
      tick();
      dates.push(dateOf(globals.Date.now()));
    },
  });
  const { met } = await playSetup(handlers, async (world) => {
    await world.call('write', {});
    await world.skip(nextNewYear(world.now()) - world.now() + dayMs);
    await world.call('write', {});
  });
  expect([met, dates]).toEqual([true, ['2026-01-15', '2027-01-02']]);
});
