import { describe, expect, test } from 'vitest';
import type { Stored } from '../handler-api.ts';
import type { Setup, TestHandler, TestHandlers, TestWorkload } from '../handlers-fixture.ts';
import type { FaultKind, Story } from '../workload.ts';
import { faultKinds } from './faults.ts';
import { counting, read, search } from './search-fixture.ts';

const increment: TestHandler = (_, { db }) => db.counts.increment({ id: 1 }, { n: 1 });
const once: TestHandler = (request, { db }) =>
  db.transaction(async (tx: Stored) => {
    if (await tx.seen.insert({ request })) await tx.counts.increment({ id: 1 }, { n: 1 });
  });
const publish: TestHandler = (request, { queue }) => queue.publish(request);
const consume: TestHandler = async (requests, context) => {
  for (const request of requests) await once(request, context);
};
const withQueue = { queue: { workers: 2, batch: 10, calls: [{ to: 'db' }] } };

describe('a sound design passes', () => {
  test('after every fault that applies to each of its calls', async () => {
    const { met, histories, skipped, moments } = await search({ write: once });
    // Each write makes a read, with three faults, and a commit, with seven. One history has none.
    expect({ met, histories, skipped, moments }).toEqual({
      met: true,
      histories: 21,
      skipped: 0,
      moments: [],
    });
  });

  test('with a queue, and with retries on its connections', async () => {
    const api = { instances: 2, calls: [{ to: 'db' }, { to: 'queue', tries: 3 }] };
    const result = await search({ write: publish, queue: consume }, { parts: { ...withQueue, api } });
    expect(result.broken).toEqual([]);
  });

  test('however many promises it awaits between two calls', async () => {
    const write: TestHandler = async (request, context) => {
      for (let count = 0; count < 5_000; count += 1) await Promise.resolve();
      await once(request, context);
    };
    const withSetup: TestWorkload = (world) => ({
      arrivals: {},
      stories: { Write: { setup: () => world.call('write', 1) } },
    });
    expect((await search({ write })).broken).toEqual([]);
    expect((await search({ write }, { workload: withSetup })).broken).toEqual([]);
  });

  test('however many promises the workload awaits in its audit', async () => {
    async function audit(): Promise<void> {
      for (let count = 0; count < 500; count += 1) await Promise.resolve();
    }
    const workload: TestWorkload = () => ({ arrivals: {}, stories: { Empty: {} }, audit });
    expect((await search({}, { workload })).broken).toEqual([]);
  });
});

interface Flawed {
  handlers: TestHandlers | Setup['handlers'];
  setup?: Partial<Setup> & { db?: object };
  readsAtOnce?: boolean;
  shows: RegExp;
}

const retriedDb = { api: { instances: 2, calls: [{ to: 'db', tries: 2 }] } };

/** For each fault, a design that passes without it. */
const flawed: Record<FaultKind, Flawed> = {
  error: {
    handlers: { write: (request, context) => Promise.allSettled([once(request, context)]).then(() => null) },
    shows: /! .*fails, and has no effect/,
  },
  'lost-response': { handlers: { write: increment }, shows: /response is lost[^]*runs again/ },
  repeat: { handlers: { write: increment }, setup: { parts: retriedDb }, shows: /sends it again/ },
  crash: {
    handlers: {
      write: async (request, context) => (await context.db.seen.insert({ request })) && increment(0, context),
    },
    shows: /insert.*true[^]*crashes[^]*insert.*false/,
  },
  'crash-without-retry': {
    handlers: {
      async write(request, context) {
        await context.db.counts.increment({ id: 1 }, { n: 100 });
        await context.db.counts.increment({ id: 1 }, { n: -100 });
        await once(request, context);
      },
    },
    shows: /no retry arrives[^]*got a connection error/,
  },
  'crash-after-response': {
    handlers: ({ setTimeout }) => ({
      read,
      async write(request, context) {
        setTimeout(() => once(request, context), 20);
      },
    }),
    shows: /crashes after its handler has ended/,
  },
  pause: {
    handlers: { write: async (_, { db }) => db.counts.put({ id: 1, n: Number(await read(_, { db })) + 1 }) },
    shows: /held up for 500 ms[^]*overwrites a value/,
  },
  'late-write': { handlers: { write: increment }, shows: /still on its way[^]*arrives 500 ms after/ },
  outage: {
    handlers: { write: publish, queue: consume },
    setup: { parts: { queue: { ...withQueue.queue, tries: 2 } } },
    shows: /unreachable for 500 ms[^]*gives up its messages/,
  },
  'cache-loss': {
    handlers: { write: (_, { cache }) => cache.increment('n'), read: (_, { cache }) => cache.get('n') },
    setup: { parts: { cache: {} } },
    shows: /cache: restarts, and loses its entries\n +n: \{ value: 1 \} → absent/,
  },
  'replica-lag': {
    handlers: { write: once },
    setup: { db: { replicas: 1 } },
    readsAtOnce: true,
    shows: /replicas fall 500 ms behind[^]*from a replica that is behind/,
  },
  backlog: {
    handlers: { write: publish, queue: ([first], context) => once(first, context) },
    setup: { parts: withQueue },
    shows: /workers are busy[^]*a batch of 2 messages/,
  },
  redelivery: {
    handlers: {
      write: publish,
      async queue([request], context) {
        if (await context.db.seen.get({ request })) return;
        await increment(request, context);
        await context.db.seen.put({ request });
      },
    },
    setup: { parts: withQueue },
    shows: /delivers its messages again[^]*runs again/,
  },
};

test.each(faultKinds)('the fault `%s` finds a mistake, and its story shows it', async (fault) => {
  const { handlers, setup, readsAtOnce, shows } = flawed[fault];
  const limitedTo = (faults: FaultKind[]) =>
    search(handlers, { ...setup, workload: counting({ faults }, readsAtOnce) });
  expect(await limitedTo([])).toMatchObject({ met: true, histories: 1 });
  const { met, failedIn, text, story } = await limitedTo([fault]);
  expect({ met, failedIn }).toEqual({ met: false, failedIn: 'Two writes' });
  expect(text).toMatch(shows);
  expect(story?.steps.some(({ isFault }) => isFault)).toBe(true);
  expect(story?.line).toBeUndefined();
});

describe('the order of a race', () => {
  /** Two different steps write 1 and 2, and the higher value must remain. */
  function raising(options: { anyOrder?: boolean }, story: Story = {}): TestWorkload {
    return (world) => {
      const write = (n: number) => () => world.call('write', n);
      async function audit(): Promise<void> {
        const last = await world.call('read', {});
        if (last.output !== 2) world.fail('lowered', 'The lower value has won.', [last]);
      }
      const play = () => world.race(write(2), write(1));
      return { ...options, arrivals: {}, stories: { Raise: { play, faults: ['pause'], ...story } }, audit };
    };
  }
  const raise: TestHandler = async (n, { db }) => {
    if (Number(await read({}, { db })) < n) await db.counts.put({ id: 1, n });
  };

  test('is also reversed with `anyOrder`, which finds a mistake that needs the second step to be held up', async () => {
    // The first step is slow, so that it also wins if both start at once.
    const write: TestHandler = async (n, context) => {
      if (n === 2) for (let count = 0; count < 20; count += 1) await read({}, context);
      await raise(n, context);
    };
    const { broken, text } = await search({ write }, { workload: raising({ anyOrder: true }) });
    expect(broken).toEqual(['lowered']);
    expect(text).toMatch(/write\(1\)[^]*held up for 500 ms/);
  });

  test.each([
    ['by default', raising({})],
    ['in a story that opts out', raising({ anyOrder: true }, { anyOrder: false })],
  ])('is only the written one %s', async (_, workload) => {
    expect(await search({ write: raise }, { workload })).toMatchObject({ met: true, histories: 4 });
  });

  test('is not reversed if both steps are the same function', async () => {
    const result = await search({ write: once }, { workload: counting({ anyOrder: true }) });
    // Besides the usual 21, one history is simultaneous, and one has an overtaken retry.
    expect(result).toMatchObject({ met: true, histories: 23 });
  });

  test('lets one step overtake the retry of the other with `anyOrder`', async () => {
    // It recognises only a repeat of the latest request.
    const write: TestHandler = (request, { db }) =>
      db.transaction(async (tx: Stored) => {
        const latest = await tx.counts.get({ id: 2 });
        if (latest?.n === request) return;
        await tx.counts.put({ id: 2, n: request });
        await tx.counts.increment({ id: 1 }, { n: 1 });
      });
    expect((await search({ write })).broken).toEqual([]);
    const { broken, text } = await search({ write }, { workload: counting({ anyOrder: true }) });
    expect(broken).toEqual(['twice']);
    expect(text).toMatch(/response is lost[^]*held up for 500 ms/);
  });

  test('is also simultaneous with `anyOrder`, which needs no fault', async () => {
    const workload = counting({ anyOrder: true, faults: [] });
    expect((await search(flawed.pause.handlers, { workload })).broken).toEqual(['lost']);
  });
});

test('a late write can undo a later one, but a late commit cannot', async () => {
  const workload: TestWorkload = (world) => ({
    arrivals: {},
    stories: {
      'Two values': {
        faults: ['late-write'],
        play: () => world.race(() => world.call('write', 1).then(() => world.call('write', 2))),
      },
    },
    async audit() {
      const last = await world.call('read', {});
      if (last.output !== 2) world.fail('undone', 'The older value has won.', [last]);
    },
  });
  const put: TestHandler = (n, { db }) => db.counts.put({ id: 1, n });
  const inTransaction: TestHandler = (n, { db }) => db.transaction((tx: Stored) => put(n, { db: tx }));
  expect((await search({ write: put }, { workload })).broken).toEqual(['undone']);
  expect((await search({ write: inTransaction }, { workload })).broken).toEqual([]);
});

/** Loses a write only if both the database and the queue fail. */
const writeOrPublish: TestHandler = async (request, context) => {
  try {
    await once(request, context);
  } catch {
    await context.queue.publish(request).catch(() => undefined);
  }
};

test('a second fault follows at a call that only recovery makes', async () => {
  const { broken, story } = await search({ write: writeOrPublish, queue: consume }, { parts: withQueue });
  expect(broken).toEqual(['lost']);
  expect(story?.steps.filter(({ isFault }) => isFault)).toHaveLength(2);
});

test('of two stories that fail, the shorter is shown, wherever it is listed', async () => {
  const workload: TestWorkload = (world) => {
    let sent = 0;
    const writeTimes = (count: number): Story => ({
      play: () =>
        world.race(async () => {
          for (; sent < count; sent += 1) await world.call('write', sent);
        }),
    });
    async function audit(): Promise<void> {
      const count = await world.call('read', {});
      if (count.output > sent) world.fail('twice', 'Too high.', [count]);
    }
    return { arrivals: {}, stories: { Long: writeTimes(5), Short: writeTimes(1) }, audit };
  };
  expect((await search({ write: increment }, { workload })).failedIn).toBe('Short');
});

test('a design with very many calls gets a bounded search, which still tries every line, and second faults', async () => {
  // Large values count as much work, but take little real time.
  const talk = async ({ cache }: Stored): Promise<void> => {
    await cache.set('large', 'x'.repeat(900_000));
    for (let count = 0; count < 25; count += 1) await cache.get('large');
  };
  const parts = { cache: {} };
  const after = (last: TestHandler): TestHandlers => ({
    write: (request, context) => talk(context).then(() => last(request, context)),
  });
  const sound = await search(after(once), { parts });
  expect(sound.met).toBe(true);
  expect(sound.skipped).toBeGreaterThan(0);
  expect((await search(after(increment), { parts })).broken).toEqual(['twice']);
  const recovering = { ...after(writeOrPublish), queue: consume };
  expect((await search(recovering, { parts: { ...parts, ...withQueue } })).broken).toEqual(['lost']);
});

test('a story with a lot of data takes no histories from the others', async () => {
  const workload: TestWorkload = (world) => {
    const script = counting()(world);
    const setup = () => world.call('read', { isLarge: true });
    return { ...script, stories: { Large: { setup }, ...script.stories } };
  };
  const readMuch: TestHandler = async ({ isLarge }, context) => {
    if (isLarge) {
      await context.cache.set('large', 'x'.repeat(900_000));
      for (let count = 0; count < 6_000; count += 1) await context.cache.get('large');
    }
    return read({}, context);
  };
  const result = await search({ write: once, read: readMuch }, { workload, parts: { cache: {} } });
  expect(result).toMatchObject({ met: true, histories: 22, skipped: 0 });
});

test('the runs of a job that find nothing new are searched once', async () => {
  const queue: TestHandler = (_, { db }) => db.seen.get({ request: 99 });
  const historiesWith = async (everyMs: number) =>
    (await search({ write: once, queue }, { parts: { queue: { ...withQueue.queue, everyMs } } })).histories;
  expect([await historiesWith(100), await historiesWith(1_000)]).toEqual([24, 24]);
});

test('a search is the same every time', async () => {
  expect(await search({ write: increment })).toEqual(await search({ write: increment }));
});
