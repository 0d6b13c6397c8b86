import { describe, expect, test } from 'vitest';
import type { Stored } from '../handler-api.ts';
import type { Code } from '../handler-run.ts';
import {
  configOf,
  resultOf,
  run,
  type Setup,
  type TestHandler,
  type TestWorkload,
} from '../handlers-fixture.ts';
import { prepareRun } from '../prepare-run.ts';
import { search, tables } from './search-fixture.ts';

describe('a pause that makes its request time out', () => {
  /** Two users claim one row, and only one of them may be told that they have it. */
  const claiming: TestWorkload = (world) => {
    const claims: Stored[] = [];
    const claim = (user: number) => async () => claims.push(await world.call('write', user));
    async function audit(): Promise<void> {
      const granted = claims.filter(({ output }) => output === true);
      if (granted.length > 1) world.fail('one-owner', 'Both have it.', granted);
    }
    const play = () => world.race(claim(1), claim(2));
    return { arrivals: {}, stories: { Claim: { play, faults: ['pause'] } }, audit };
  };
  const checkThenPut: TestHandler = async (user, { db }) => {
    if (await db.counts.get({ id: 1 })) return false;
    await db.counts.put({ id: 1, n: user });
    return true;
  };
  const insert: TestHandler = (user, { db }) => db.counts.insert({ id: 1, n: user });
  const behindBalancer = (timeoutMs: number) => ({
    users: { calls: [{ to: 'balancer' }] },
    balancer: { calls: [{ to: 'api', timeoutMs }] },
    api: { instances: 2, calls: [{ to: 'db' }] },
  });

  test.each([
    ['at the client', {}, 1_000, 900],
    ['at a balancer', behindBalancer(50), 500, 41],
    ['at the client, in front of a balancer with a longer timeout', behindBalancer(9_000), 3_000, 900],
  ])('%s is shortened, so that the timeout hides no race', async (_, parts, pauseMs, shownMs) => {
    const setup = { workload: claiming, parts, explore: { pauseMs } };
    const { broken, text } = await search({ write: checkThenPut }, setup);
    expect(broken).toEqual(['one-owner']);
    expect(text).toContain(`held up for ${shownMs} ms`);
  });

  test('leaves time for the rest of a slow handler', async () => {
    const handlers: Setup['handlers'] = ({ setTimeout }) => ({
      async write(user, context) {
        const isGranted = await checkThenPut(user, context);
        await new Promise((resolve) => setTimeout(resolve, 800));
        return isGranted;
      },
    });
    expect((await search(handlers, { workload: claiming })).broken).toEqual(['one-owner']);
  });

  test('costs a sound design one more history', async () => {
    const searchWith = (pauseMs: number) =>
      search({ write: insert }, { workload: claiming, explore: { pauseMs } });
    expect(await searchWith(500)).toMatchObject({ met: true, histories: 3 });
    expect(await searchWith(1_000)).toMatchObject({ met: true, histories: 5 });
  });

  test('is not shortened if the request would time out anyway', async () => {
    const handlers: Setup['handlers'] = ({ setTimeout }) => ({
      async write(user, context) {
        await insert(user, context);
        await new Promise((resolve) => setTimeout(resolve, 1_100));
      },
    });
    expect(await search(handlers, { workload: claiming, tries: 1 })).toMatchObject({ histories: 3 });
  });

  test('tells the workload that the first attempt is still running when the retry has succeeded', async () => {
    const seen: unknown[] = [];
    const workload: TestWorkload = (world) => {
      async function write(): Promise<void> {
        const { ok, isStillRunning } = await world.call('write', 1);
        seen.push({ ok, isStillRunning });
      }
      return { arrivals: {}, stories: { Write: { play: () => world.race(write), faults: ['pause'] } } };
    };
    await search({ write: insert }, { workload, parts: behindBalancer(50) });
    // The histories have no pause, the full one and a shorter one.
    expect(seen).toEqual([false, true, false].map((isStillRunning) => ({ ok: true, isStillRunning })));
  });

  test('is as short again when its history is repeated', async () => {
    const setup = {
      parts: { db: { tables } },
      handlers: () => ({ write: checkThenPut }),
      workload: claiming,
      explore: { pauseMs: 1_000 },
    };
    const { handlers: findings } = await run(setup);
    const recipe = { ...configOf(setup), history: findings.search?.history };
    const { run: repeated } = prepareRun(recipe, setup as Code);
    await resultOf(repeated.play());
    expect([...repeated.breaches.keys()]).toEqual(['one-owner']);
  });
});

describe('a pause between a response and the next reading of the clock', () => {
  /** Adds 1 to row 1. Row 2 has the end of a lease, which is never released. */
  const underLease =
    (readsFirst: boolean): Setup['handlers'] =>
    ({ Date }) => ({
      read: async (_, { db }) => (await db.counts.get({ id: 1 }))?.n ?? 0,
      async write(_, { db }) {
        const early = await db.counts.get({ id: 1 });
        const lease = { n: Date.now() + 300 };
        if (!(await db.counts.update({ id: 2 }, lease, { if: { n: { lte: Date.now() } } }))) return false;
        const row = readsFirst ? early : await db.counts.get({ id: 1 });
        return db.transaction(async (tx: Stored) => {
          const isHeld = (await tx.counts.get({ id: 2 })).n === lease.n;
          if (isHeld) await tx.counts.put({ id: 1, n: (row?.n ?? 0) + 1 });
          return isHeld;
        });
      },
      open: (_, { db }) => db.counts.put({ id: 2, n: 0 }),
    });
  const workload: TestWorkload = (world) => {
    const writes: Stored[] = [];
    const write = async () => writes.push(await world.call('write', 1));
    async function audit(): Promise<void> {
      const count = await world.call('read', {});
      if (count.output < writes.filter(({ output }) => output).length)
        world.fail('lost', 'Too low.', [...writes, count]);
    }
    const play = () => world.race(write, write);
    return {
      arrivals: {},
      stories: { Race: { play, setup: () => world.call('open', {}), faults: ['pause'] } },
      audit,
    };
  };
  const setup = { workload, rates: { read: 0.01, write: 0.01, open: 0.01 } };

  test('shows a read that comes before its lease', async () => {
    const { broken, history, story } = await search(underLease(true), setup);
    expect(broken).toEqual(['lost']);
    expect(history?.holdsResponse).toBe(true);
    expect(story?.cause?.text).toMatch(/the code after `db.counts.get`.* is held up/);
  });

  test('does no harm to a read under the lease', async () => {
    expect((await search(underLease(false), setup)).broken).toEqual([]);
  });
});
