import { describe, expect, test } from 'vitest';
import { clients, expectNear, rulesOf, run, storyOf } from '../run-fixture.ts';

const always = { atMs: 0, forMs: 60_000 };
const writer = (call: object): object => clients(call, { perSecond: 500, writes: 1 });

describe('a failover', () => {
  const crash = { kind: 'database', role: 'primary', does: 'die', detectMs: 1_000 };
  const failOver = (settings: object, fault: object = {}) =>
    run(
      {
        clients: writer({ to: 'store' }),
        store: { kind: 'database', replicas: 2, lagMs: 400, failoverMs: 2_000, slots: 500, ...settings },
      },
      { faults: [{ ...crash, ...fault }] },
    );

  test.each(['die', 'vanish'])(
    'after `%s` loses rate × lag writes, and takes the detection and failover time',
    (does) => {
      const { data, errors } = failOver({}, { does });
      expectNear(data.lost, 500 * 0.4, 15);
      expectNear(errors, 3 / 20, 10);
    },
  );

  test('loses only the writes of the shard that fails', () => {
    expectNear(failOver({ shards: 2 }).data.lost, 250 * 0.4, 25);
  });

  test('loses nothing with synchronous replication, where every write waits for the lag', () => {
    const { data, latencyMs, explanation } = failOver({ replication: 'sync' });
    expect(data.lost).toBe(0);
    expectNear(latencyMs.mean, 400.7, 1);
    expect(explanation.slow.spans[0]).toMatchObject({ part: 'store', activity: 'replication' });
  });

  test('loses nothing if the primary returns first', () => {
    expect(failOver({}, { forMs: 2_500 }).data).toMatchObject({ lost: 0, pending: 0 });
  });
});

describe('a replica that was away for 5 s', () => {
  const away = { kind: 'database', role: 'replica', does: 'die', atMs: 1_000, forMs: 5_500 };
  const lostIf = (crashMs: number, settings: object = {}): number =>
    run(
      {
        clients: clients({ to: 'store' }, { perSecond: 200, writes: 1 }),
        store: { kind: 'database', replicas: 1, replication: 'sync', failoverMs: 1_000, ...settings },
      },
      { seconds: 12, faults: [away, { kind: 'database', role: 'primary', does: 'die', atMs: crashMs }] },
    ).data.lost;

  test.each(['sync', 'async'])(
    'cannot catch up from a dead primary, and loses rate × 5 s: %s',
    (replication) => {
      expectNear(lostIf(6_000, { replication }), 200 * 5, 10);
    },
  );

  test('loses nothing if it returns before the primary fails', () => {
    expect(lostIf(7_000)).toBe(0);
  });

  test('is not promoted if another replica has every write', () => {
    expect(lostIf(6_000, { replicas: 2 })).toBe(0);
  });

  test('loses nothing if the primary returns before the failover', () => {
    expect(lostIf(6_000, { failoverMs: 20_000 })).toBe(0);
  });
});

describe('two calls that send a write to one store', () => {
  const twice = (calls: object[], below: object[] = [{ to: 'store' }]) =>
    run(
      {
        clients: writer({ to: 'app', idempotent: true }),
        app: { kind: 'service', calls },
        jobs: { kind: 'queue', workers: 4, calls: below },
        broken: { kind: 'external', ms: 1, errors: 1 },
        store: { kind: 'database' },
      },
      { seconds: 1 },
    );
  const store = { to: 'store' };
  const jobs = { to: 'jobs' };

  test.each([
    ['from one component', [store, store], undefined],
    ['directly and through a queue', [jobs, store], undefined],
    ['below a call that writes a separate record', [{ ...jobs, separate: true }], [store, store]],
    ['below a fallback', [{ to: 'broken' }, { ...jobs, when: 'fallback' }], [store, store]],
  ])('apply every write twice, whatever its key: %s', (_, calls, below) => {
    const result = twice(calls, below);
    expectNear(result.data.duplicates, result.sent, 1);
    expect(storyOf(result, 'duplicate').join()).toContain('A second call sends it to Database');
  });

  test('do not if one writes a separate record', () => {
    expect(twice([store, { ...jobs, separate: true }]).data.duplicates).toBe(0);
  });
});

describe('stale reads', () => {
  const operations = { edit: { type: 'write', perSecond: 500 }, view: { perSecond: 1_000 } };
  const replicated = (call: object, view: object = {}, objective: object = {}) =>
    run(
      {
        clients: clients(
          { to: 'store', ...call },
          { operations: { ...operations, view: { ...operations.view, ...view } } },
        ),
        store: { kind: 'database', replicas: 1, lagMs: 1_000 },
      },
      { objective, seconds: 12 },
    );

  test('a replica is stale for the keys written within the lag: 1 − e^(−rate per key × lag)', () => {
    const result = replicated({}, {}, { staleMs: 500 });
    const { stale, tooStale, reads, staleMs } = result.data;
    expectNear(stale / reads, 1 - Math.exp(-0.5), 4);
    expectNear(tooStale / reads, 1 - Math.exp(-0.25), 6);
    expectNear(staleMs.max, 1_000, 1);
    expect(result.violations).toMatchObject([{ rule: 'staleMs', operation: 'view', part: 'store' }]);
    expect(storyOf(result, 'stale').at(-1)).toContain('A replica of Database has not applied the write');
  });

  test('a `lag` fault multiplies their age', () => {
    const parts = {
      clients: clients({ to: 'store' }, { operations }),
      store: { kind: 'database', replicas: 1 },
    };
    const { data } = run(parts, {
      seconds: 5,
      faults: [{ kind: 'database', does: 'lag', times: 100, ...always }],
    });
    expectNear(data.staleMs.max, 1_000, 2);
  });

  test('reads from the primary are never stale', () => {
    expect(replicated({ consistency: 'strong' }).data.stale).toBe(0);
  });

  test('read-your-writes helps the writer, and only the writer', () => {
    const [plain, own] = ['eventual', 'read-your-writes'].map((consistency) =>
      replicated({ consistency }, { ownReads: 0.1, ownReadMs: 500 }, { ownStale: 0 }),
    );
    expectNear(plain?.data.ownStale, 0.1 * 12_000, 10);
    expect(plain?.violations).toMatchObject([{ rule: 'ownStale' }]);
    expect(own).toMatchObject({ met: true, data: { ownStale: 0 } });
    expectNear(own?.data.stale, 0.9 * 12_000 * (1 - Math.exp(-0.5)), 5);
  });

  test.each([20, 200, 4_000])('own reads miss with probability lag / window, at %d writes/s', (perSecond) => {
    const view = { perSecond: 500, ownReads: 1, ownReadMs: 2_000 };
    const { data } = run({
      clients: clients({ to: 'store' }, { operations: { edit: { type: 'write', perSecond }, view } }),
      store: { kind: 'database', replicas: 1, lagMs: 500 },
    });
    expectNear(data.ownStale / data.ownReads, 500 / 2_000, 8);
  });

  const cached = (lookup: object, cache: object, service: object = {}, store: object = {}) =>
    run(
      {
        clients: clients({ to: 'app' }, { operations }),
        app: {
          ...{ kind: 'service', ms: 0.1, ...service },
          calls: [
            { to: 'store', when: 'write' },
            { to: 'cache', ...lookup },
            { to: 'store', when: 'miss' },
          ],
        },
        cache: { kind: 'cache', ...cache },
        store: { kind: 'database', ...store },
      },
      { seconds: 12 },
    );

  test('a cache that writes bypass is stale for up to its TTL', () => {
    expectNear(cached({ when: 'read' }, { ttlMs: 2_000 }).data.staleMs.max, 2_000, 5);
  });

  test('invalidation costs a miss per write, and write-through none', () => {
    const [invalidating, through] = ['invalidate', 'write-through'].map((onWrite) => cached({}, { onWrite }));
    expectNear(invalidating?.parts.cache?.hitRatio, 2 / 3, 2);
    expect(invalidating?.data.stale).toBeLessThan(10);
    expect(through).toMatchObject({ data: { stale: 0 }, parts: { cache: { hitRatio: 1 } } });
  });

  test('a miss after an invalidation refills the cache from a lagging replica, and the story says so', () => {
    const result = cached({}, {}, {}, { replicas: 1, lagMs: 100 });
    expect(result.data.staleMs.max).toBeGreaterThan(2_000);
    expect(storyOf(result, 'stale').at(-1)).toContain(
      'a miss refilled Cache with the old value from a replica of Database',
    );
    expect(storyOf(cached({ when: 'read' }, {}), 'stale').at(-1)).not.toContain('refilled');
  });

  test('a write-through cache whose TTL is below the lag is stale for up to the lag plus the TTL', () => {
    const { data } = cached(
      {},
      { onWrite: 'write-through', ttlMs: 1_000 },
      {},
      { replicas: 1, lagMs: 2_000 },
    );
    expectNear(data.staleMs.max, 2_000 + 1_000, 5);
  });

  test('an in-process cache does not see the writes through other instances', () => {
    expect(cached({}, {}, { localTtlMs: 1_000 }).data.stale).toBeLessThan(10);
    const { data } = cached({}, {}, { localTtlMs: 1_000, instances: 2 });
    expect(data.stale).toBeGreaterThan(100);
    expect(data.staleMs.max).toBeLessThan(1_000);
  });
});

describe('when a fifth of the responses are lost', () => {
  const charge = (outer: object, inner: object, part: string) =>
    run(
      {
        clients: writer({ to: 'app', backoffMs: 0, timeoutMs: 500, ...outer }),
        app: {
          kind: 'service',
          slots: 1_000,
          calls: [{ to: 'bank', backoffMs: 0, timeoutMs: 100, ...inner }],
        },
        bank: { kind: 'external', ms: 5, spread: 0, errors: 0 },
      },
      {
        seconds: 10,
        objective: { duplicates: 0, p99Ms: 5_000 },
        faults: [{ part, does: 'lose-responses', share: 0.2, ...always }],
      },
    );
  const retries = { tries: 3 };
  const keyed = { tries: 3, idempotent: true };

  test('no retries fail a fifth, and blind retries apply a fifth twice', () => {
    expectNear(charge({}, {}, 'bank').errors, 0.2, 8);
    const result = charge({}, retries, 'bank');
    expectNear(result.data.duplicates / result.sent, 0.2, 8);
    expect(storyOf(result, 'duplicate').slice(1, 5)).toEqual([
      'External service applies it.',
      'The response of External service is lost in the network.',
      'External service did not respond in time, so the call from Service is retried.',
      'External service applies it again: no idempotency key marks it as the same write.',
    ]);
  });

  test('an idempotency key covers the retries of its call and below, but not those above', () => {
    expect(charge({}, keyed, 'bank').data.duplicates).toBe(0);
    expect(charge(keyed, retries, 'app').data.duplicates).toBe(0);
    expectNear(charge(retries, keyed, 'app').data.duplicates, 0.2 * 5_000, 10);
  });

  test('a redelivered message and a fallback apply a write again, unless they have its key', () => {
    const duplicates = (calls: object[], idempotent: boolean): number =>
      run(
        {
          clients: writer({ to: 'app', idempotent }),
          app: { kind: 'service', calls },
          jobs: { kind: 'queue', workers: 50, calls: [{ to: 'store', timeoutMs: 50 }] },
          store: { kind: 'database' },
        },
        { seconds: 10, faults: [{ part: 'store', does: 'lose-responses', share: 0.2, ...always }] },
      ).data.duplicates;
    for (const calls of [
      [{ to: 'jobs' }],
      [
        { to: 'store', timeoutMs: 50 },
        { to: 'jobs', when: 'fallback' },
      ],
    ]) {
      expectNear(duplicates(calls, false), 0.2 * 5_000, 10);
      expect(duplicates(calls, true)).toBe(0);
    }
  });
});

describe('the design that does least does not win', () => {
  const photos = (calls: object[], upload: object = {}, view: object = {}) =>
    run(
      {
        clients: clients(
          { to: 'app' },
          {
            operations: {
              upload: { type: 'write', perSecond: 50, kb: 10, ...upload },
              view: { perSecond: 100, kb: 10, ...view },
            },
          },
        ),
        app: { kind: 'service', calls },
        cache: { kind: 'cache' },
        store: { kind: 'database' },
        other: { kind: 'database' },
        jobs: { kind: 'queue', calls: [{ to: 'resizer' }] },
        resizer: { kind: 'service' },
      },
      { seconds: 5, objective: { degraded: 0 } },
    );
  const missesOf = (...args: Parameters<typeof photos>): string[] =>
    photos(...args).violations.map(({ operation, rule }) => `${String(operation)} ${rule}`);
  const store = { to: 'store' };
  const upload = { ...store, only: ['upload'] };
  const view = { ...store, only: ['view'] };

  test('operations are routed, measured and judged separately', () => {
    const result = photos([store, { to: 'resizer', only: ['upload'] }], {
      work: { resizer: 10 },
      objective: { p99Ms: 5 },
    });
    expectNear(result.parts.resizer?.perSecond, 50, 15);
    expectNear(result.operations.upload?.latencyMs.mean, 12.5, 20);
    expect(result.violations).toMatchObject([{ operation: 'upload', rule: 'p99Ms' }]);
  });

  test.each([
    ['a read reaches no store', [upload], ['view errors']],
    ['a read reaches only a cache', [upload, { to: 'cache' }], ['view errors']],
    ['a read reaches a store that gets no writes', [upload, { to: 'other', when: 'read' }], ['view errors']],
    ['half the reads skip the store', [upload, { ...view, times: 0.5 }], ['view errors']],
    ['a write is sent as a read', [{ ...store, as: 'read' }], ['upload lost', 'view errors']],
    ['the payload is left out', [{ ...store, metadataOnly: true }], ['upload lost', 'view errors']],
    ['nothing is skipped', [upload, { to: 'cache' }, { ...store, when: 'miss' }], []],
  ])('%s', (_, calls, misses) => {
    expect(missesOf(calls)).toEqual(misses);
  });

  test('`needs` must be met before the response, `eventually` may be met behind a queue, and `wants` degrades', () => {
    const queued = [store, { to: 'jobs', when: 'write' }];
    expect(photos(queued, { needs: ['resizer'] }).failures).toMatchObject([
      { cause: 'incomplete', part: 'resizer' },
    ]);
    expect(missesOf(queued, { eventually: ['resizer'], needs: ['kind:queue'] })).toEqual([]);
    expect(storyOf(photos([store], { eventually: ['resizer'] }), 'lost').at(-1)).toContain(
      'never reaches Service',
    );
    expect(missesOf([store], {}, { wants: ['resizer'] })).toEqual(['view degraded']);
  });

  test('no cache serves an operation that is not cacheable', () => {
    const result = photos([upload, { to: 'cache' }, { ...store, when: 'miss' }], {}, { cacheable: false });
    expect([result.parts.cache?.hitRatio, rulesOf(result)]).toEqual([0, []]);
  });
});
