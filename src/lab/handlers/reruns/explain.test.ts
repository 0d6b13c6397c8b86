import { describe, expect, test } from 'vitest';
import type { RecordedHistory } from '../../model/handler-findings.ts';
import type { Stored } from '../handler-api.ts';
import type { Code } from '../handler-run.ts';
import {
  configOf,
  resultOf,
  run,
  type TestHandler,
  type TestHandlers,
  type Setup,
  type TestWorkload,
} from '../handlers-fixture.ts';
import { formatStory } from '../story/story-text.ts';
import { lineTag } from '../trail.ts';
import type { FaultKind } from '../workload.ts';
import { explain } from './explain.ts';

const table = { columns: { id: 'number', n: 'number' }, partitionKey: ['id'] };
const db = { tables: { rows: table, other: table } };

const sound: TestHandlers = {
  write: (_, { db }) => db.rows.increment({ id: 1 }, { n: 1 }),
  read: async (_, { db }) => (await db.rows.get({ id: 1 }))?.n ?? 0,
};

const readThenWrite: TestHandler = async (_, { db }) => {
  const row = await db.rows.get({ id: 1 });
  await db.rows.put({ id: 1, n: (row?.n ?? 0) + 1 });
};

const swallowing: TestHandler = (_, { db }) => db.rows.increment({ id: 1 }, { n: 1 }).catch(() => null);

interface Counting {
  faults?: FaultKind[];
  anyOrder?: boolean;
  play?: (world: Stored, write: () => Promise<unknown>) => Promise<unknown>;
  isChecked?: (world: Stored) => boolean;
}

/** Its audit expects `read` to return the number of writes. */
function counting({ faults = [], anyOrder, play, isChecked = () => true }: Counting = {}): TestWorkload {
  return (world) => {
    const writes: Stored[] = [];
    let sent = 0;
    const write = async () => writes.push(await world.call('write', { id: (sent += 1) }));
    async function audit(): Promise<void> {
      const read = await world.call('read', {});
      const isRight = read.output >= writes.filter(({ ok }) => ok).length && read.output <= writes.length;
      if (!isRight && isChecked(world)) world.fail('count', 'Wrong.', [...writes, read]);
    }
    const story = { faults, anyOrder, play: () => play?.(world, write) ?? world.race(write, write) };
    return { arrivals: { write }, stories: { story }, settleMs: 100, audit };
  };
}

function setUp(handlers: TestHandlers, changes: Partial<Setup> = {}): Setup {
  const all = { ...sound, ...handlers };
  return { parts: { db }, handlers: () => all, workload: counting(), explore: { pauseMs: 100 }, ...changes };
}

async function rerunsOf(setup: Setup, history: RecordedHistory | undefined, invariant = 'count') {
  return (await resultOf(explain({ ...configOf(setup), history }, setup as Code, invariant))).reruns;
}

async function explained(handlers: TestHandlers, changes?: Partial<Setup>) {
  const setup = setUp(handlers, changes);
  const {
    stories: [story],
    search,
  } = (await run(setup)).handlers;
  if (!story) throw new Error('The design passes.');
  return {
    reruns: await rerunsOf(setup, search?.history),
    cause: story.cause?.text,
    opensOn: story.steps[story.decisive],
    trace: formatStory(story).join('\n'),
  };
}

const failsInTurn = [{ change: 'one-at-a-time', outcome: 'fails' }];
const traffic = { explore: undefined, rates: { read: 0, write: 60 } };

describe('a mistake in logic blames no call', () => {
  const mistakes: Record<string, TestHandlers> = {
    'a handler without state answers without a call, after a restart': { read: () => 0 },
    'a query reaches its limit, and its rows are then used wrongly': {
      write: ({ id }, { db }) => db.rows.put({ id, n: id }),
      read: async (_, { db }) => (await db.rows.query({}, { limit: 1 })).length - 1,
    },
    'a wrong value is followed by a valid write': {
      async write({ id }, { db }) {
        await db.rows.put({ id: 1, n: 0 });
        await db.other.put({ id, n: 1 }, { ttlMs: 10 });
      },
    },
  };
  test.each(Object.entries(mistakes))('%s', async (_, handlers) => {
    const { reruns, cause, opensOn, trace } = await explained(handlers);
    expect({ reruns, cause }).toEqual({ reruns: failsInTurn, cause: undefined });
    expect(opensOn).toMatchObject({ handler: undefined, result: '0' });
    expect(trace).toContain('write: db.rows.');
    expect(trace).not.toContain('memory');
  });

  test('under traffic', async () => {
    expect((await explained({ read: () => 0 }, traffic)).reruns).toEqual(failsInTurn);
  });
});

test('of two TTLs, the one that matters is named', async () => {
  const handlers = ({ [lineTag]: inLine }: Stored): TestHandlers => ({
    ...sound,
    async write({ id }, { db }) {
      await db.other.put(...inLine(3, { id, n: 1 }, { ttlMs: 50 }));
      await db.rows.increment(...inLine(4, { id: 1 }, { n: 1 }, { ttlMs: 50 }));
    },
  });
  const { reruns } = await explained({}, { handlers });
  expect(reruns).toEqual([{ change: 'without-expiry', store: 'rows', lines: [4], outcome: 'passes' }]);
});

function inMemory(): TestHandlers {
  let count = 0;
  return { write: () => (count += 1), read: () => count };
}

test.each([
  [1, 'without-restarts'],
  [2, 'one-process'],
])('a count in the memory of %i instances holds with `%s`', async (instances, change) => {
  const parts = { db, api: { instances, calls: [{ to: 'db' }] } };
  const { reruns } = await explained({}, { ...traffic, handlers: inMemory, parts });
  expect(reruns).toEqual([{ change, outcome: 'passes' }]);
});

describe('a race', () => {
  const atOnce: Counting['play'] = (_, write) => Promise.all([write(), write()]);

  test.each([
    ['one-at-a-time', { workload: counting({ play: atOnce }) }],
    ['one-at-a-time', traffic],
    ['written-order', { workload: counting({ anyOrder: true }) }],
  ])('disappears with `%s`', async (change, setup) => {
    expect((await explained({ write: readThenWrite }, setup)).reruns).toMatchObject([
      { change, outcome: 'passes' },
    ]);
  });

  test('is tried with less traffic if the clients cannot send all of it in turn', async () => {
    const heavy = { ...traffic, rates: { read: 0, write: 600 }, seconds: 0.5 };
    expect((await explained({ write: readThenWrite }, heavy)).reruns).toEqual([
      { change: 'one-at-a-time', trafficShare: 0.1, outcome: 'passes' },
    ]);
  });

  test('between workers is not said to fail with one request at a time', async () => {
    const handlers: TestHandlers = {
      write: ({ id }, { queue }) => id === 1 && Promise.all([queue.publish({}), queue.publish({})]),
      queue: readThenWrite,
    };
    const parts = { db, queue: { workers: 2, batch: 1, calls: [{ to: 'db' }] } };
    expect((await explained(handlers, { parts })).reruns).toEqual([]);
  });

  test('is told from the call that was held up', async () => {
    const { cause } = await explained(
      { write: readThenWrite },
      { workload: counting({ faults: ['pause'] }) },
    );
    expect(cause).toMatch(/`db.rows.put` is held up. Meanwhile, `write` \(B\) creates the row `rows 1`/);
  });
});

describe('faults', () => {
  const faults = [{ does: 'err', kind: 'database', share: 0.5, atMs: 0, forMs: 1_000 }];

  test('a lost response is needed, and the retry is told', async () => {
    const { reruns, cause } = await explained(
      {},
      { tries: 2, workload: counting({ faults: ['lost-response'] }) },
    );
    expect(reruns).toMatchObject([{ fault: 'lost-response', position: 'only', outcome: 'passes' }]);
    expect(cause).toMatch(/response is lost. The handler runs again, and calls `db.rows.increment`/);
  });

  test('a fault is not needed if it only makes the workload check more', async () => {
    const workload = counting({ faults: ['pause'], isChecked: (world) => world.faults.length > 0 });
    expect((await explained({ read: () => 0 }, { workload })).reruns).toMatchObject([{ outcome: 'fails' }]);
  });

  test('the second stays at its call when the first is taken out', async () => {
    const write: TestHandler = async (input, context) => {
      const look = () => context.db.other.get({ id: 1 });
      await look().catch(look);
      await swallowing(input, context);
    };
    const planned = [0, 2].map((call) => ({ call, fault: 'error' as const }));
    expect(
      await rerunsOf(setUp({ write }), { story: 'story', order: 'written', faults: planned }),
    ).toMatchObject([
      { position: 'first', outcome: 'fails', preventsOther: false },
      { position: 'second', outcome: 'passes', preventsOther: false },
    ]);
  });

  test('of many failed calls under traffic, none is blamed', async () => {
    const { reruns, cause, opensOn } = await explained({ write: swallowing }, { ...traffic, faults });
    expect(reruns).toEqual([{ change: 'without-faults', outcome: 'passes' }]);
    expect([cause, opensOn?.handler]).toEqual([undefined, undefined]);
  });

  test('they are not blamed for a failure that other seeds do not have', async () => {
    let firstDraw: number | undefined;
    const workload: TestWorkload = (world) => {
      const draw = world.random.int(0, 1e9);
      firstDraw ??= draw;
      return counting({ isChecked: () => draw === firstDraw })(world);
    };
    expect((await explained({ write: swallowing }, { ...traffic, faults, workload })).reruns).toEqual([]);
  });

  test('a story that scripts one is not said to fail without', async () => {
    const workload = counting({ play: (world, write) => world.withBusyWorkers(50, write) });
    const parts = { db, queue: { calls: [{ to: 'db' }] } };
    expect((await explained({ read: () => 0 }, { workload, parts })).reruns).toEqual([]);
  });
});

test('a rerun that breaks another invariant shows nothing', async () => {
  const history: RecordedHistory = { story: 'story', order: 'written', faults: [] };
  expect(await rerunsOf(setUp({ read: () => 0 }), history, 'another')).toEqual([]);
});
