import { describe, expect, test } from 'vitest';
import { clients, expectNear, rulesOf, run } from './run-fixture.ts';

const always = { atMs: 0, forMs: 600_000 };
const fixed = (ms: number, settings: object = {}): object => ({
  kind: 'external',
  ms,
  spread: 0,
  errors: 0,
  ...settings,
});
const app = (calls: object[], settings: object = {}): object => ({
  kind: 'service',
  ms: 0,
  slots: 10_000,
  calls,
  ...settings,
});
const toApp = (settings: object = {}): object => clients({ to: 'app' }, settings);

test('a fallback is called for the failures only, and fails the request only if it fails too', () => {
  const { errors, parts } = run({
    clients: toApp({ perSecond: 500 }),
    app: app([{ to: 'first' }, { to: 'second', when: 'fallback' }]),
    first: fixed(1, { errors: 0.4 }),
    second: fixed(1, { errors: 0.5 }),
  });
  expectNear(parts.second?.perSecond, 200, 5);
  expectNear(errors, 0.2, 5);
});

test('parallel calls take as long as the slowest, which alone is on the critical path', () => {
  const { latencyMs, explanation } = run(
    {
      clients: toApp(),
      app: app([{ to: 'a' }, { to: 'b', parallel: true }, { to: 'c' }]),
      a: fixed(30),
      b: fixed(20),
      c: fixed(5),
    },
    { objective: { p99Ms: 1 } },
  );
  expectNear(latencyMs.mean, 35, 0.1);
  expect(explanation.slow.spans.map(({ part, ms }) => [part, Math.round(ms)])).toEqual([
    ['a', 30],
    ['c', 5],
  ]);
});

describe('hedging', () => {
  const hedged = (call: object) =>
    run({ clients: clients({ to: 'far', ...call }, { perSecond: 1_000 }), far: fixed(10, { spread: 1 }) });

  test('after the mean of an exponential latency, 1/e of the calls are hedged and the rest of the wait halves', () => {
    const { parts, latencyMs } = hedged({ hedgeMs: 10 });
    expectNear(parts.far?.perSecond, 1_000 * (1 + 1 / Math.E), 2);
    expectNear(latencyMs.mean, 10 - 5 / Math.E, 2);
  });

  test('a budget caps the extra calls', () => {
    expectNear(hedged({ hedgeMs: 10, hedgeBudget: 0.05 }).parts.far?.perSecond, 1_050, 2);
  });

  test('a budget is spread evenly over the shards of a scatter-gather read', () => {
    const { index } = run({
      clients: clients({ to: 'index', hedgeMs: 1, hedgeBudget: 0.1 }),
      index: { kind: 'database', shards: 10, scatter: true, readMs: 2, spread: 0 },
    }).parts;
    expectNear(index?.busiest, (100 * 1.1 * 0.002) / 4, 6);
  });

  test('a scatter-gather read waits for its slowest shard, unless it hedges to another copy', () => {
    const p99 = (call: object): number =>
      run(
        {
          clients: clients({ to: 'index', ...call }, { perSecond: 20 }),
          index: {
            kind: 'database',
            shards: 10,
            replicas: 1,
            scatter: true,
            primaryReads: true,
            readMs: 2,
            spread: 0,
            cores: 16,
          },
        },
        { faults: [{ kind: 'database', role: 'replica', does: 'slow', times: 50, ...always }] },
      ).latencyMs.p99;
    expectNear(p99({}), 100, 1);
    expectNear(p99({ hedgeMs: 5 }), 7, 1);
  });
});

test('coalescing makes one call per latency + gap: 1 / (10 ms + 1 ms)', () => {
  const { parts, errors } = run(
    {
      clients: toApp({ perSecond: 1_000, keys: 1 }),
      app: app([{ to: 'far', coalesce: true }]),
      far: fixed(10),
    },
    { seconds: 10 },
  );
  expectNear(parts.far?.perSecond, 1_000 / 11, 2);
  expect(errors).toBe(0);
});

describe('an in-process cache', () => {
  const local = (keys: number, settings: object) =>
    run(
      { clients: toApp({ perSecond: 1_000, keys }), app: app([{ to: 'far' }], settings), far: fixed(0) },
      { seconds: 10 },
    ).parts;

  test('fetches a hot key once per TTL and instance', () => {
    expectNear(local(1, { instances: 4, localTtlMs: 96 }).far?.perSecond, 40, 4);
  });

  test('hits for the share of equally popular keys that it holds', () => {
    expectNear(local(400, { localTtlMs: 1e6, localEntries: 100 }).app?.hitRatio, 0.25, 6);
  });
});

test('a second cache is asked on a miss of the first, and the database on a miss of both', () => {
  const { parts } = run({
    clients: toApp({ perSecond: 1_000 }),
    app: app([{ to: 'near' }, { to: 'far', when: 'miss' }, { to: 'store', when: 'miss' }]),
    near: { kind: 'cache', entries: 100 },
    far: { kind: 'cache', entries: 500 },
    store: { kind: 'database' },
  });
  expectNear(parts.far?.perSecond, 900, 2);
  expectNear(parts.store?.perSecond, 500, 4);
});

test('a limit per tenant protects the others from a flood, which a shared limit does not', () => {
  const errors = (limit: object): number =>
    run(
      {
        clients: clients({ to: 'door' }, { tenants: 10 }),
        door: { kind: 'limiter', burst: 20, calls: [{ to: 'far' }], ...limit },
        far: fixed(1),
      },
      { faults: [{ does: 'flood', times: 9, ...always }] },
    ).errors;
  expectNear(errors({ perSecond: 200 }), 0.8, 4);
  expect(errors({ perSecond: 20, perTenant: true })).toBe(0);
});

describe('a queue in a 10 s outage of its database', () => {
  const outage = (queue: object, fault: object = {}) =>
    run(
      {
        clients: clients({ to: 'jobs' }, { writes: 1 }),
        jobs: { kind: 'queue', workers: 4, calls: [{ to: 'store' }], ...queue },
        store: { kind: 'database' },
      },
      { seconds: 40, objective: { queuedMs: 20_000 }, faults: [{ kind: 'database', does: 'die', ...fault }] },
    );

  test('delayed retries save the writes of the last 1 + 2 + 4 s, and all with one more attempt', () => {
    expectNear(outage({ tries: 4, retryDelayMs: 1_000 }).data.lost, 300, 15);
    expect(outage({ tries: 5, retryDelayMs: 1_000 })).toMatchObject({ met: true, data: { lost: 0 } });
  });

  test('dead letters are kept and not lost, but they are not done', () => {
    const result = outage({ deadLetter: true });
    expectNear(result.data.deadLetters, 1_000, 10);
    expect([result.data.lost, rulesOf(result)]).toEqual([0, ['deadLetters']]);
  });

  test('retrying forever does not hide an outage that lasts', () => {
    const result = outage({ tries: 100, retryDelayMs: 600_000 }, { forMs: 600_000 });
    expectNear(result.data.pending, 3_500, 5);
    expect(result.met).toBe(false);
    expect(result.explanation.blame?.how).toContain('wait for their retry delay');
  });

  test('a queue that is too small for the outage is blamed for being full', () => {
    const { explanation } = outage({ tries: 5, retryDelayMs: 1_000, places: 100 });
    expect(explanation.blame?.how).toContain('Queue is full');
  });
});

describe('a key that gets 3,000 writes per second, where a row takes 1,000', () => {
  const likes = (to: string, store: object, queue: object = {}) =>
    run(
      {
        clients: clients({ to }, { perSecond: 3_000, writes: 1, keys: 1 }),
        jobs: { kind: 'queue', ms: 0, calls: [{ to: 'store' }], ...queue },
        store: { kind: 'database', writeMs: 1, spread: 0, cores: 16, ...store },
      },
      { seconds: 3 },
    );

  test('shards do not split it, but rows do', () => {
    expectNear(likes('store', { shards: 8 }).goodput, 1_000, 5);
    expect(likes('store', { stripes: 8 }).missed).toEqual([]);
  });

  test('a queue merges the writes that arrive during each one', () => {
    const { missed, parts, data } = likes('jobs', {}, { batch: 100 });
    expect(missed).toEqual([]);
    expectNear(parts.store?.perSecond, 1_000 / (1 + Math.exp(-3) / 3), 2);
    expectNear(data.stored, 9_000, 4);
    expect(likes('jobs', {}, { batch: 2 }).met).toBe(false);
  });
});

describe('zones and detection', () => {
  const zoned = (zones: number, fault: object) =>
    run(
      {
        clients: clients({ to: 'balancer' }, { perSecond: 600 }),
        balancer: { kind: 'balancer', calls: [{ to: 'app' }] },
        app: app([], { instances: 6, zones }),
      },
      { faults: [{ zone: 'a', does: 'die', ...fault }] },
    );

  test.each(['die', 'vanish'])(
    '`%s` of one zone in three fails a third of the requests until it is detected',
    (does) => {
      const { errors, moments } = zoned(3, { does, detectMs: 3_000 });
      expectNear(errors, 3 / 20 / 3, 10);
      expect(moments[30]?.instances.app).toBe(4);
    },
  );

  test('one zone fails completely, and saves the traffic between zones', () => {
    const one = zoned(1, {});
    const three = zoned(3, {});
    expectNear(one.errors, 0.5, 4);
    expectNear(
      (three.parts.app?.cost ?? 0) - 360,
      (((three.parts.app?.perSecond ?? 0) * 2.628 * 2 * 2) / 3) * 0.02,
      1,
    );
    expect(one.parts.app?.cost).toBe(360);
  });

  test('`hottest` finds the node that holds a hot key', () => {
    const parts = { clients: toApp(), app: app([{ to: 'store' }]), store: { kind: 'database', shards: 10 } };
    const faults = [
      { does: 'hot-key', share: 0.5, ...always },
      { kind: 'database', role: 'hottest', does: 'die' },
    ];
    expectNear(run(parts, { faults }).errors, (0.5 + 0.5 / 10) / 2, 10);
  });
});

describe('autoscaling', () => {
  const scaled = (times: number) =>
    run(
      {
        clients: clients({ to: 'balancer' }, { perSecond: 180 }),
        balancer: { kind: 'balancer', calls: [{ to: 'app' }] },
        app: app([], {
          ms: 10,
          cores: 1,
          slots: 5,
          queue: 0,
          maxInstances: 30,
          targetUtilisation: 0.5,
          startupMs: 10_000,
        }),
      },
      { seconds: 60, faults: [{ does: 'surge', times, atMs: 10_000, forMs: 25_000 }] },
    );

  test('holds load / target instances, and pays for those', () => {
    const { app: result } = scaled(1).parts;
    expectNear(result?.instances, 4.5, 15);
    expectNear(result?.cost, 30 * (result?.instances ?? 0), 0.1);
  });

  test('adds instances only after their start-up time, and removes them after the surge', () => {
    const { moments } = scaled(4);
    const at = (second: number): number => moments[second]?.instances.app ?? NaN;
    expect(at(19)).toBeLessThanOrEqual(6);
    expect(at(22)).toBeGreaterThanOrEqual(8);
    expect(at(34)).toBeGreaterThanOrEqual(14);
    expect(at(59)).toBeLessThanOrEqual(6);
    expect(moments[15]?.good).toBeLessThan(600);
  });
});

describe('payloads', () => {
  const upload = (call: object, settings: object) =>
    run({
      clients: clients(
        { to: 'store', timeoutMs: 60_000, ...call },
        { operations: { upload: { type: 'write', kb: 1_000, ...settings } } },
      ),
      store: { kind: 'database', cores: 2, slots: 10 },
    });

  test('a machine with two cores transfers 1 Gbit/s', () => {
    const { goodput, explanation } = upload({}, { perSecond: 250, retentionDays: 0 });
    expectNear(goodput, 125, 2);
    expect(explanation.blame?.how).toContain('network link');
  });

  test('a shard must fit on a disk, and the disk is priced', () => {
    const result = upload({}, { perSecond: 1, retentionDays: 365 });
    expectNear(result.parts.store?.storedGb, 31_537, 0.1);
    expectNear(result.cost, 123 + 31_537 * 0.115, 0.1);
    expect(rulesOf(result)).toEqual(['disk']);
  });
});

test('cancellation reaches through a balancer', () => {
  const { parts } = run({
    clients: clients({ to: 'balancer', timeoutMs: 100, cancels: true }, { perSecond: 150 }),
    balancer: { kind: 'balancer', calls: [{ to: 'app', timeoutMs: 60_000 }] },
    app: app([], { ms: 10, cores: 1, slots: 1, queue: 10_000 }),
  });
  expect(parts.app?.wasted).toBe(0);
  expect(parts.app?.longestQueue).toBeLessThan(50);
});
