import { describe, expect, test } from 'vitest';
import type { Stored } from '../../handler-api.ts';
import { run, type Handler, type Handlers, type Setup } from '../../handlers-fixture.ts';
import { clockOf } from '../../stores/stores-fixture.ts';
import type { FaultKind } from '../../workload.ts';
import { lineTag } from '../../trail.ts';
import { lineOfHandler } from './cause-line.ts';
import { formatCause } from '../story-text.ts';

const tables = { rows: { columns: { id: 'number', n: 'number' }, partitionKey: ['id'] } };
const withJob = { db: { tables }, queue: { everyMs: 100, calls: [{ to: 'db' }] } };

interface Case extends Partial<
  Pick<Setup, 'parts' | 'handlers' | 'tries' | 'faults' | 'explore' | 'rates' | 'workload'>
> {
  /** Resolves to the evidence. */
  play?: (world: Stored) => Promise<Stored[]>;
  /** The story fails only after this fault. */
  fault?: FaultKind;
  message?: string;
}

const rowHandlers: Handlers = {
  write: (row, { db }) => db.rows.put(row),
  read: ({ id }, { db }) => db.rows.get({ id }),
};

const writeAndRead = (waitMs: number) => async (world: Stored) => {
  const write = await world.call('write', { id: 1, n: 5 });
  await world.sleep(waitMs);
  return [write, await world.call('read', { id: 1 })];
};

/** Writes rows 120 ms apart, and names only the last write. */
const writeAndWait =
  (...rows: object[]) =>
  async (world: Stored) => {
    let write: unknown;
    for (const row of rows) {
      write = await world.call('write', row);
      await world.sleep(120);
    }
    await world.sleep(200);
    return [write];
  };

/** The cause, and the call on which the trace opens. */
async function explain(
  handlers: Handlers,
  { play = writeAndRead(0), fault, message = 'Wrong.', ...setup }: Case = {},
) {
  const result = await run({
    parts: { db: { tables } },
    handlers: () => ({ ...rowHandlers, ...handlers }),
    explore: { pauseMs: 100 },
    workload(world) {
      const keys = new Set<unknown>();
      const send = ({ idempotencyKey }: Stored, _: unknown, ignoreAsRepeat: () => void): void => {
        if (idempotencyKey && keys.has(idempotencyKey)) ignoreAsRepeat();
        keys.add(idempotencyKey);
      };
      const playAndFail = async (): Promise<void> => {
        const evidence = await play(world);
        if (!fault || world.faults.length > 0) world.fail('wrong', message, evidence);
      };
      const story = { faults: fault ? [fault] : [], play: () => world.race(playAndFail) };
      return {
        arrivals: {},
        settleMs: 0,
        stories: { story },
        thirdParties: { mail: { send: { run: send } } },
      };
    },
    ...setup,
  });
  const [story] = result.handlers.stories;
  if (!story) throw new Error('The run has no story.');
  return {
    text: story.cause && formatCause(story.cause),
    opensOn: story.steps[story.decisive]?.code,
    line: story.cause?.line,
  };
}

describe('background work', () => {
  test('a job deletes a row that has changed since its query', async () => {
    const handlers = (globals: Stored): Handlers => ({
      ...rowHandlers,
      async queue(_, { db }) {
        const rows = await db.rows.query({});
        await clockOf(globals).sleep(70);
        for (const { id } of rows) await db.rows.delete({ id });
      },
    });
    const play = writeAndWait({ id: 1, n: 1 }, { id: 1, n: 2 });
    const { text, opensOn } = await explain({}, { handlers, parts: withJob, play });
    expect(text).toMatch(/^Cause: The `queue` job.* reads the row `rows 1`.*`n: 1 → 2`.*deletes that change/);
    expect(opensOn).toBe('db.rows.delete({ id: 1 })');
  });

  test.each([
    [{ n: { gt: 3 } }, 10, /passes over the row `rows 2`.*`n` to be `{ gt: 3 }`.*set it to `2`/],
    [{}, 1, /does not get the row `rows 2`.*`limit` of 1/],
    [{}, 10, /^Clue: .*finds the row `rows 2`, but leaves it unchanged/],
  ])('a job polls for %j with a limit of %i', async (where, limit, expected) => {
    const handlers: Handlers = { queue: (_, { db }) => db.rows.query(where, { limit }) };
    const play = writeAndWait({ id: 1, n: 1 }, { id: 2, n: 2 });
    const { text, opensOn } = await explain(handlers, { parts: withJob, play });
    expect(text).toMatch(expected);
    expect(opensOn).toContain('db.rows.query');
  });

  test('of several queries, the one that almost matches is blamed', async () => {
    const handlers: Handlers = {
      async queue(_, { db }) {
        for (const n of [7, { gt: 3 }, 8]) await db.rows.query({ n });
      },
    };
    const { opensOn } = await explain(handlers, { parts: withJob, play: writeAndWait({ id: 1, n: 1 }) });
    expect(opensOn).toBe('db.rows.query({ n: { gt: 3 } })');
  });

  test('a job drops the candidate that the message names', async () => {
    const handlers: Handlers = {
      async queue(_, { db, cache }) {
        await db.rows.query({});
        const [first] = (await cache.get('near')) ?? [];
        if (first) await cache.get(first);
      },
      write: (row, { db, cache }) => Promise.all([db.rows.put(row), cache.set('near', ['ada', 'ben'])]),
    };
    const parts = {
      db: { tables },
      cache: {},
      queue: { everyMs: 100, calls: [{ to: 'db' }, { to: 'cache' }] },
    };
    const setup = { parts, play: writeAndWait({ id: 1, n: 1 }) };
    const dropped = await explain(handlers, { ...setup, message: '`ben` was free.' });
    const used = await explain(handlers, { ...setup, message: '`ada` was free.' });
    expect(dropped.text).toContain('`ben` is among the 2 results of `cache.get`, but no later call uses it');
    expect(used.text).not.toContain('no later call');
  });

  test('a job deletes what a read then misses', async () => {
    const handlers: Handlers = { queue: (_, { db }) => db.rows.delete({ id: 1 }) };
    const { text } = await explain(handlers, { parts: withJob, play: writeAndRead(250) });
    expect(text).toMatch(
      /The `queue` job \(B\) deletes the row `rows 1`.*`read` \(C\) then does not find it/,
    );
  });
});

describe('earlier requests', () => {
  const mailer: Handlers = { write: ({ to }, { mail }) => mail.send({ to, idempotencyKey: 'same' }) };

  test('a third party ignores a different call with a known key', async () => {
    const play = writeAndWait({ to: 1 }, { to: 2 });
    const { text, opensOn } = await explain(mailer, { parts: { mail: {} }, play });
    expect(text).toMatch(/^Cause: `mail` ignores.*`'same'`.*`write` \(A\) used the same key.*`{ to: 1 }`/);
    expect(opensOn).toContain('to: 2');
  });

  test('a true repeat that is ignored is no cause', async () => {
    const { text } = await explain(mailer, { parts: { mail: {} }, play: writeAndWait({ to: 1 }, { to: 1 }) });
    expect(text).toMatch(/^Clue: /);
  });

  test('an instance makes no more calls after an error', async () => {
    function handlers(): Handlers {
      let isBroken = false;
      return { write: (_, { cache }) => isBroken || cache.increment('n').catch(() => (isBroken = true)) };
    }
    const parts = { api: { calls: [{ to: 'cache' }] }, cache: {} };
    const { text, opensOn } = await explain(
      {},
      { handlers, parts, fault: 'error', play: writeAndWait({}, {}) },
    );
    expect(text).toMatch(/^Cause: `cache.increment` fails on instance 1 of `api`.*memory alone/);
    expect(opensOn).toContain('cache.increment');
  });
});

describe('old or missing data', () => {
  test('a replica is behind', async () => {
    const parts = { db: { tables, replicas: 1 } };
    const { text } = await explain({}, { parts, fault: 'replica-lag' });
    expect(text).toMatch(
      /^Cause: `read` \(B\) reads from a replica that is behind.*`rows 1` that `write` \(A\)/,
    );
  });

  test('a CDN keeps a response', async () => {
    const parts = {
      users: { calls: [{ to: 'cdn' }] },
      cdn: { calls: [{ to: 'api' }] },
      api: { calls: [{ to: 'db' }] },
      db: { tables },
    };
    const read: Handler = (key, { db, cacheFor }) => {
      cacheFor(5_000);
      return db.rows.get(key);
    };
    const play = (world: Stored) => world.call('read', { id: 1 }).then(() => writeAndRead(1_500)(world));
    const { text } = await explain({ read }, { parts, play });
    expect(text).toMatch(/^Cause: .*from the cache of cdn.*keep that response for 5/);
  });

  test('a failover loses a write', async () => {
    const { text } = await explain(
      {},
      {
        parts: { db: { tables, replicas: 1, replication: 'async' } },
        explore: undefined,
        rates: { write: 20 },
        faults: [
          { does: 'lag', kind: 'database', times: 50, atMs: 1_000, forMs: 900 },
          { does: 'die', kind: 'database', role: 'primary', atMs: 1_900, forMs: 60_000, detectMs: 100 },
        ],
        workload(world) {
          const writes: Stored[] = [];
          return {
            arrivals: {
              write: async () => writes.push(await world.call('write', { id: writes.length, n: 1 })),
            },
            audit: async () => world.fail('wrong', 'Lost.', [writes.findLast(({ ok }) => ok)]),
          };
        },
      },
    );
    expect(text).toMatch(/^Cause: `write` \(A\) writes with `db.rows.put`, but then/);
  });

  test('a row expires', async () => {
    const handlers: Handlers = { write: (row, { db }) => db.rows.put(row, { ttlMs: 50 }) };
    const { text } = await explain(handlers, { play: writeAndRead(100) });
    expect(text).toMatch(/^Cause: The row `rows 1`.*expires after its TTL of 50 ms/);
  });

  test('a run in which nothing unusual happens has only a clue', async () => {
    expect((await explain({})).text).toMatch(/^Clue: `write` \(A\) creates the row `rows 1`/);
  });

  test('an exception needs no clue', async () => {
    const handlers: Handlers = { read: async (key, { db }) => (await db.rows.get(key)).typo.length };
    expect((await explain(handlers)).text).toBeUndefined();
  });
});

describe('work that is not atomic', () => {
  const cases: [string, Handler][] = [
    ['returns without waiting for `db.rows.put`', (row, { db }) => void db.rows.put(row)],
    [
      'does not undo the first write',
      async (row, { db }) => (await db.rows.insert(row)) && db.rows.insert(row),
    ],
    [
      'sets `n` back',
      async ({ id }, { db }) => {
        for (const n of [1, 3, 2]) await db.rows.put({ id, n });
      },
    ],
  ];
  test.each(cases)('a handler %s', async (expected, write) => {
    expect((await explain({ write })).text).toContain(expected);
  });

  test('a slow read fills the cache with what a write has replaced', async () => {
    const handlers = (globals: Stored): Handlers => ({
      ...rowHandlers,
      async read(key, { db, cache }) {
        if (await cache.get('row')) return;
        const row = await db.rows.get(key);
        await clockOf(globals).sleep(50);
        await cache.set('row', row ?? 'none');
      },
    });
    async function play(world: Stored) {
      void world.call('read', { id: 1 });
      await world.sleep(20);
      return writeAndRead(100)(world);
    }
    const { text, opensOn } = await explain({}, { handlers, play, parts: { db: { tables }, cache: {} } });
    expect(text).toMatch(/^Cause: .*`read` \(A\) has not seen that when it creates the cache entry `row`/);
    expect(opensOn).toContain('cache.set');
  });
});

describe('faults', () => {
  test('an error is swallowed', async () => {
    const handlers: Handlers = { write: (row, { db }) => db.rows.put(row).catch(() => 'fine') };
    const { text } = await explain(
      { ...handlers, read: () => null },
      { fault: 'error', play: writeAndWait({ id: 1, n: 1 }) },
    );
    expect(text).toMatch(/^Cause: .*`db.rows.put` fails.*returns `'fine'`/);
  });

  test('a retry counts twice', async () => {
    const handlers: Handlers = { write: ({ id, n }, { db }) => db.rows.increment({ id }, { n }) };
    const { text } = await explain(handlers, { fault: 'lost-response', tries: 2 });
    expect(text).toMatch(/^Cause: .*response is lost.*runs again for the same request.*`n: 5 → 10`/);
  });

  test('a client does not retry, although it has attempts left', async () => {
    const { text } = await explain({}, { fault: 'crash-without-retry', tries: 3 });
    expect(text).toContain('the client has gone away');
  });

  test('a retry stops early', async () => {
    const handlers: Handlers = { write: (row, { db }) => db.rows.insert(row) };
    const { text } = await explain(handlers, { fault: 'crash', tries: 2 });
    expect(text).toMatch(/^Cause: After `db.rows.insert`, `write` \(A\) crashes.*the retry gets `false`/);
  });
});

const writeTwice = (world: Stored) => Promise.all([1, 1].map((id) => world.call('write', { id, n: 1 })));

describe('messages', () => {
  const write: Handler = (row, { queue }) => queue.publish(row);
  const partsWith = (batch: number) => ({
    db: { tables },
    queue: { workers: 1, batch, calls: [{ to: 'db' }] },
  });

  test('a read overtakes a worker', async () => {
    const handlers = (globals: Stored): Handlers => ({
      ...rowHandlers,
      write,
      queue: () => clockOf(globals).sleep(300),
    });
    const { text } = await explain({}, { handlers, parts: partsWith(1) });
    expect(text).toMatch(/leaves work to a queue.*No worker has finished it/);
  });

  test('a worker makes one call for a whole batch', async () => {
    async function play(world: Stored) {
      const writes = await Promise.all([1, 2, 3, 4].map((id) => world.call('write', { id })));
      await world.sleep(300);
      return writes;
    }
    const queue: Handler = (_, { db }) => db.rows.get({ id: 1 });
    const { text } = await explain({ write, queue }, { parts: partsWith(10), play });
    expect(text).toMatch(/receives a batch of \d messages.*at most once/);
  });
});

describe('equal requests', () => {
  const write: Handler = async ({ id }, { db }) => {
    const row = await db.rows.get({ id });
    await db.rows.put({ id, n: (row?.n ?? 0) + 1 });
  };

  test('a write that changes nothing does not overwrite', async () => {
    expect((await explain({ write }, { play: writeTwice })).text).toContain('repeats that change');
  });

  test('the second is called a repeat', async () => {
    const play = async (world: Stored) => [
      await world.call('write', { id: 1 }),
      await world.call('write', { id: 1 }),
    ];
    expect((await explain({ write }, { play })).text).toContain('repeats that request, with the same input');
  });

  test.each([1, 2])('on %i instances', async (instances) => {
    const parts = { api: { instances, calls: [{ to: 'db' }] }, db: { tables } };
    const handlers: Handlers = { write: ({ id, n }, { db }) => db.rows.increment({ id }, { n }) };
    const { text } = await explain(handlers, { parts, play: writeTwice });
    expect(text?.includes('different processes')).toBe(instances > 1);
  });
});

describe('the line of a cause', () => {
  const handlers = ({ [lineTag]: inLine }: Stored): Handlers => ({
    read: (key, { db }) => db.rows.get(...inLine(9, key)),
    write: (row, { db }) => db.transaction(...inLine(3, (tx: Stored) => tx.rows.put(...inLine(4, row)))),
  });

  test('is that of a write, not of its transaction', async () => {
    expect((await explain({}, { handlers })).line).toBe(4);
  });

  test('is that of the call before a crash', async () => {
    const { text, line } = await explain({}, { handlers, fault: 'crash' });
    expect(text).toContain(`in line ${line}, \`write\` (A) crashes`);
  });

  test('is the first of its handler if that makes no call', async () => {
    const source = [
      'function list() {}',
      'export default {',
      '  async view() {},',
      '  add: () => 1,',
      '  list,',
      '};',
    ].join('\n');
    expect(['list', 'view', 'add', 'other'].map((name) => lineOfHandler(source, name))).toEqual([1, 3, 4, 2]);
    expect((await explain({ read: () => null })).line).toBe(1);
  });
});
