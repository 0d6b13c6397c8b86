import { describe, expect, test } from 'vitest';
import type { Stored } from './handler-api.ts';
import {
  run,
  type TestHandler,
  type TestHandlers,
  type Setup,
  type TestWorkload,
} from './handlers-fixture.ts';
import { formatStory } from './story/story-text.ts';
import type { Exchange } from './workload.ts';

const tables = {
  counts: { columns: { id: 'number', n: 'number' }, partitionKey: ['id'] },
  seen: { columns: { request: 'number' }, partitionKey: ['request'] },
};
const read = async (_: unknown, { db }: Stored): Promise<number> => (await db.counts.get({ id: 1 }))?.n ?? 0;
const increment: TestHandler = (_, { db }) => db.counts.increment({ id: 1 }, { n: 1 });
const readThenWrite: TestHandler = async (_, { db }) =>
  db.counts.put({ id: 1, n: (await read(_, { db })) + 1 });
const once: TestHandler = (request, { db }) =>
  db.transaction(
    async (tx: Stored) => (await tx.seen.insert({ request })) && tx.counts.increment({ id: 1 }, { n: 1 }),
  );

/** Each write adds 1. In the end, the count includes every write that succeeded, and no write twice. */
const counting: TestWorkload = (world) => {
  const writes: Exchange[] = [];
  let sent = 0;
  return {
    arrivals: { write: async () => void writes.push(await world.call('write', (sent += 1))) },
    async audit() {
      const last = await world.call('read', {});
      if (last.output < writes.filter(({ ok }) => ok).length)
        world.fail('lost', 'Too low.', [...writes, last]);
      if (last.output > sent) world.fail('twice', 'Too high.', [...writes, last]);
    },
  };
};

async function count(
  handlers: TestHandlers | Setup['handlers'],
  { db, parts, ...rest }: Partial<Setup> & { db?: object } = {},
) {
  const result = await run({
    parts: { db: { tables, ...db }, ...parts },
    handlers: typeof handlers === 'function' ? handlers : () => ({ read, ...handlers }),
    workload: counting,
    rates: { read: 0.01, write: 100 },
    ...rest,
  });
  const [story] = result.handlers.stories;
  const broken = result.violations.flatMap(({ invariant }) => invariant ?? []);
  return { ...result, broken, story: story ? formatStory(story).join('\n') : '' };
}

describe('handlers interleave', () => {
  test('a read and then a write loses updates, and the story has the two requests', async () => {
    const { broken, story } = await count({ write: readThenWrite });
    expect(broken).toEqual(['lost']);
    expect(story).toMatch(
      /A .*get\(.* → (.*)\n[^]*B .*get\(.* → \1\n[^]*overwrites a value that another request wrote/,
    );
  });

  test.each<[string, TestHandler]>([
    ['an increment', increment],
    ['a transaction', (_, { db }) => db.transaction((tx: Stored) => readThenWrite(_, { db: tx }))],
    [
      'a conditional write',
      async (_, { db }) => {
        await db.counts.insert({ id: 1, n: 0 });
        for (let n = -1; !(await db.counts.update({ id: 1 }, { n: n + 1 }, { if: { n } }));)
          n = await read(_, { db });
      },
    ],
  ])('%s loses none', async (_, write) => {
    const { missed, data } = await count({ write }, { db: { shards: 4 }, rates: { read: 0.01, write: 50 } });
    expect([missed, data.lost]).toEqual([[], 0]);
  });

  test('a transaction sees its own writes, and an exception undoes them', async () => {
    const write: TestHandler = async (_, { db }) => {
      const undone = db.transaction(async (tx: Stored) => {
        await tx.counts.put({ id: 1, n: 1e6 });
        throw new Error(String(await read(_, { db: tx })));
      });
      await expect(undone).rejects.toThrow('1000000');
      await increment(_, { db });
    };
    expect((await count({ write })).missed).toEqual([]);
  });

  test('transactions are serializable: two cannot both find a range empty', async () => {
    const write: TestHandler = (request, { db }) =>
      db.transaction(async (tx: Stored) => {
        const request0 = Math.floor(request / 4) * 4;
        const taken = await tx.seen.query({ request: { gte: request0, lt: request0 + 4 } });
        if (taken.length === 0) await tx.seen.insert({ request });
      });
    const rows: TestHandler = async (_, { db }) =>
      (await db.seen.query({})).map(({ request }: Stored) => Math.floor(request / 4));
    let groups: number[] = [];
    const workload: TestWorkload = (world) => ({
      ...counting(world),
      audit: async () => (groups = (await world.call('read', {})).output),
    });
    await count({ write, read: rows }, { db: { shards: 2 }, workload, rates: { read: 0.01, write: 300 } });
    expect(groups.length).toBeGreaterThan(200);
    expect(new Set(groups).size).toBe(groups.length);
  });

  test('a run is the same every time', async () => {
    expect(await count({ write: readThenWrite })).toEqual(await count({ write: readThenWrite }));
  });
});

describe('faults reach the data', () => {
  const crashes = { tries: 3, faults: [{ does: 'err', kind: 'service', share: 0.1, atMs: 0 }] };

  test('a retry after a crash repeats a write, unless a transaction records it', async () => {
    const repeated = await count({ write: increment }, crashes);
    expect(repeated.broken).toEqual(['twice']);
    expect(repeated.story).toMatch(/increment[^]*crashes[^]*runs again[^]*increment/);
    expect((await count({ write: once }, { ...crashes, db: { shards: 4 } })).broken).toEqual([]);
  });

  test('a crash between two writes leaves the first', async () => {
    const write: TestHandler = async (request, { db }) =>
      (await db.seen.insert({ request })) && increment(request, { db });
    expect((await count({ write }, crashes)).broken).toEqual(['lost']);
  });

  test('a failover loses what an asynchronous replica lacks', async () => {
    const faults = [
      { does: 'die', kind: 'database', role: 'primary', atMs: 300, forMs: 60_000, detectMs: 0 },
    ];
    const options = { faults, rates: { read: 0.01, write: 400 } };
    const lost = await count({ write: increment }, { ...options, db: { replicas: 1 } });
    expect([lost.broken, lost.story]).toEqual([
      ['lost'],
      expect.stringContaining('fails over to a replica that lacks'),
    ]);
    const kept = await count({ write: increment }, { ...options, db: { replicas: 2, replication: 'sync' } });
    expect(kept.broken).toEqual([]);
  });

  test('a replica is 10 ms behind, unless the read is strong', async () => {
    const staleShare = async (consistency: string, afterMs: number) => {
      const found: unknown[] = [];
      await run({
        parts: { db: { tables, replicas: 1 } },
        rates: { read: 0.01, write: 50 },
        handlers: () => ({
          write: (request, { db }) => db.seen.put({ request }),
          read: (request, { db }) => db.seen.get({ request }, { consistency }),
        }),
        workload: (world) => ({
          arrivals: {
            async write() {
              const request = world.random.uint32();
              await world.call('write', request);
              await world.sleep(afterMs);
              found.push((await world.call('read', request)).output);
            },
          },
        }),
      });
      return found.filter((row) => !row).length / found.length;
    };
    expect([
      await staleShare('eventual', 5),
      await staleShare('eventual', 15),
      await staleShare('strong', 0),
    ]).toEqual([1, 0, 0]);
  });

  test('a cache keeps a count until its node crashes', async () => {
    const handlers: TestHandlers = {
      write: (_, { cache }) => cache.increment('n'),
      read: (_, { cache }) => cache.get('n'),
    };
    const faults = [{ does: 'die', kind: 'cache', atMs: 500, forMs: 10 }];
    expect((await count(handlers, { parts: { cache: {} } })).broken).toEqual([]);
    expect((await count(handlers, { parts: { cache: {} }, faults })).broken).toEqual(['lost']);
  });

  test('memory is not shared between instances, and does not survive a restart', async () => {
    const counts: { n: number }[] = [];
    const inMemory = () => {
      const state = { n: 0 };
      counts.push(state);
      return {
        write: async () => {
          state.n += 1;
        },
        read: async () => state.n,
      };
    };
    expect((await count(inMemory)).broken).toEqual(['lost']);
    expect(counts.map(({ n }) => n > 100)).toEqual([true, true, false]);
  });

  test('a server that dies takes the timers of all its processes with it', async () => {
    let fired = 0;
    const handlers: Setup['handlers'] = ({ setTimeout }) => ({
      read,
      write: () => void setTimeout(() => (fired += 1), 4_000),
    });
    const faults = [...crashes.faults, { does: 'die', kind: 'service', atMs: 1_900, forMs: 60_000 }];
    await count(handlers, { faults });
    expect(fired).toBe(0);
  });

  test('a call that is not awaited still happens', async () => {
    const handlers: Setup['handlers'] = ({ setTimeout }) => ({
      read,
      write: async (_, context) => void setTimeout(() => increment(_, context), 50),
    });
    expect((await count(handlers)).missed).toEqual([]);
  });
});

describe('a queue', () => {
  const write: TestHandler = (request, { queue }) => queue.publish(request);
  const queueWith = (settings: object) => ({ queue: { calls: [{ to: 'db' }], ...settings } });

  test('delivers a message again if its worker crashes', async () => {
    const options = {
      parts: queueWith({ workers: 4 }),
      faults: [{ does: 'err', kind: 'queue', share: 0.1, atMs: 0 }],
    };
    const repeated = await count({ write, queue: increment }, options);
    expect([repeated.broken, repeated.story]).toEqual([
      ['twice'],
      expect.stringContaining('queue: runs again'),
    ]);
    expect(
      (await count({ write, queue: ([request], context) => once(request, context) }, options)).missed,
    ).toEqual([]);
  });

  test('loses what a worker has put off with a timer if that worker crashes', async () => {
    const handlers: Setup['handlers'] = ({ setTimeout }) => ({
      read,
      write,
      queue: async (_, context) => void setTimeout(() => increment(_, context), 200),
    });
    const faults = [{ does: 'err', kind: 'queue', share: 0.1, atMs: 0 }];
    expect((await count(handlers, { parts: queueWith({}), faults })).broken).toEqual(['lost']);
  });

  test('keeps up by batching what a single worker could not', async () => {
    const queue: TestHandler = (messages, { db }) => db.counts.increment({ id: 1 }, { n: messages.length });
    const rates = { read: 0.01, write: 1_000 };
    expect((await count({ write, queue }, { rates, parts: queueWith({ batch: 10 }) })).missed).toEqual([]);
    expect((await count({ write, queue }, { rates, parts: queueWith({}) })).violations).toContainEqual(
      expect.objectContaining({ rule: 'backlog' }),
    );
  });

  test('runs its handler on its schedule: for 3 s after the setup, and then for the 6 s of the run', async () => {
    let ticks = 0;
    await count(
      { write: increment, queue: async () => (ticks += 1) },
      { parts: queueWith({ everyMs: 900 }) },
    );
    expect(ticks).toBe(4 + 6);
  });
});

test('clients upload to an object store, which notifies a queue, and download through a CDN', async () => {
  const notified: unknown[] = [];
  const downloads: boolean[] = [];
  const { parts, missed } = await run({
    parts: {
      users: { calls: [{ to: 'api' }, { to: 'cdn' }, { to: 'objects' }] },
      api: { calls: [{ to: 'objects' }] },
      ...{ cdn: { calls: [{ to: 'objects' }] }, objects: { calls: [{ to: 'queue' }] } },
      queue: { calls: [{ to: 'objects' }] },
    },
    rates: { write: 0.01, upload: 0.01, read: 50 },
    handlers: () => ({
      write: async (key, { objects }) => [objects.uploadUrl(key), objects.downloadUrl(key)],
      queue: async (messages) => notified.push(...messages),
    }),
    workload: (world) => {
      const file = world.file(5_000);
      let urls: [string, string];
      return {
        async setup() {
          urls = (await world.call('write', 'a/b')).output;
          await world.upload('upload', urls[0], file);
        },
        arrivals: {
          read: async () => downloads.push((await world.download('read', urls[1])).output === file),
        },
      };
    },
  });
  expect([missed, notified, new Set(downloads)]).toEqual([[], [{ key: 'a/b' }], new Set([true])]);
  expect([
    parts['cdn']?.hitRatio,
    Math.round(Number(parts['cdn']?.kb) / 100),
    parts['objects']?.storedGb,
  ]).toEqual([1, 50, expect.closeTo(5)]);
});

test.each<[TestHandler | undefined, string]>([
  [(_, { db }) => db.counts.put({ id: 1, m: 2 }), 'has no column `m`. Its columns are id, n.'],
  [(_, { db }) => db.counts.put({ id: 1 }), '`counts.n` must be a number, but it is missing.'],
  [(_, { db }) => db.counts.get({ id: '1' }), "`counts.id` must be a number, but it is '1'."],
  [(_, { db }) => db.counts.update({ id: 1 }, { n: 1 }, { n: 0 }), 'A condition is written as'],
  [(_, { db }) => db.counts.query({ n: undefined }), '`counts.n` must be a number, but it is undefined.'],
  [(_, { db }) => db.posts.get({ id: 1 }), 'has no table `posts`'],
  [(_, { cache }) => cache.get('a'), 'It uses `cache`, but its service or queue is not connected'],
  [(_, { db }) => ({ row: db.counts.get({ id: 1 }) }), 'an `await` is missing'],
  [() => 'x'.repeat(11_000_000), 'The response is larger than the limit of 10 MB.'],
  [() => Array.from({ length: 2_000_000 }), 'The response is larger than the limit of 10 MB.'],
  [(input) => input.a.b, 'It throws TypeError'],
  [undefined, 'There is no such handler'],
  [
    async (_, { db }) => {
      for (;;) await db.counts.get({ id: 1 });
    },
    'look for an endless loop',
  ],
])('a mistake ends the run with its cause: %#', async (write, cause) => {
  const workload: TestWorkload = (world) => ({ setup: () => world.call('write', 1), arrivals: {} });
  const { missed, judged } = await count({ write }, { workload });
  expect([missed, judged]).toEqual([[expect.stringContaining(cause)], true]);
  expect(missed[0]).toContain('The handler `write`');
});

test('no call is blamed when the only instance dies', async () => {
  const faults = [{ does: 'die', kind: 'service', atMs: 500, forMs: 60_000 }];
  const parts = { api: { instances: 1, calls: [{ to: 'db' }] } };
  const { gives, handlers, story } = await count({ write: increment }, { parts, faults });
  expect([gives?.part, handlers.advice, handlers.stories[0]?.line]).toEqual(['api', undefined, undefined]);
  expect(story).toContain('got a connection error from api');
});

test('`stopOnMiss` lets users repeat their requests during a fault whose errors are allowed', async () => {
  const result = await run({
    parts: {},
    handlers: () => ({ write: () => true }),
    workload: (world) => ({
      arrivals: {
        async write() {
          while (!(await world.call('write', 1)).ok) await world.sleep(10);
        },
      },
    }),
    rates: { read: 0, write: 20 },
    faults: [{ does: 'err', kind: 'service', share: 1, atMs: 200, forMs: 1_000 }],
    objective: { recoverMs: 300 },
    stopOnMiss: true,
  });
  expect(result).toMatchObject({ missed: [], judged: true });
});

test('a violation refers to its story, even if another has the same message', async () => {
  const { violations, handlers } = await run({
    parts: {},
    handlers: () => ({ write: () => true }),
    workload: (world) => ({
      arrivals: {},
      async setup() {
        for (const name of ['one', 'two']) world.fail(name, 'Wrong.', [await world.call('write', name)]);
      },
    }),
  });
  const { story = -1 } = violations.find(({ invariant }) => invariant === 'two') ?? {};
  expect(handlers.stories[story]?.steps[0]).toMatchObject({ code: "write('two')", isPlainSend: true });
});

test('a survey omits the setup from every history, and shows the member that a write adds to a sorted set', async () => {
  const { handlers } = await run({
    parts: { cache: {} },
    handlers: () => ({ write: (score, { cache }) => cache.sortedAdd('top', { member: `m${score}`, score }) }),
    workload(world) {
      const requests: Awaited<ReturnType<typeof world.call>>[] = [];
      const write = async (score: number): Promise<void> => {
        requests.push(await world.call('write', score));
        if (requests.some(({ ok }) => !ok)) world.fail('written', 'It failed.', requests);
      };
      return {
        arrivals: {},
        stories: { Story: { setup: () => write(1), play: () => world.race(() => write(2)) } },
      };
    },
    explore: { pauseMs: 100 },
    surveyed: 'Story',
  });
  const { story, moves = [] } = handlers.search?.survey ?? {};
  const winning = moves.find(({ broken }) => broken.length > 0);
  expect(winning?.story.steps[0]).toMatchObject({ request: 'A', code: 'write(2)' });
  const [row] = story?.steps.flatMap(({ rows = [] }) => rows) ?? [];
  expect(row?.before).toEqual({});
  expect(row?.after).toEqual({ m2: '2' });
});
