/** Designs that look fine to a simulator of time and capacity alone, each with its right result. */
import { describe, expect, test } from 'vitest';
import { clients, expectNear, rulesOf, run, storyOf } from './run-fixture.ts';

const users = (to: string, settings: object = {}): object => ({
  kind: 'clients',
  calls: [{ to }],
  ...settings,
});
const service = (calls: object[], settings: object = {}): object => ({ kind: 'service', calls, ...settings });
const database = { kind: 'database' };
const cacheThenMiss = [{ to: 'cache' }, { to: 'database', when: 'miss' }];

describe('lost data', () => {
  const cached = (calls: object[]): object => ({
    ...{ clients: users('service', { writes: 0.5, keys: 1_000 }), service: service(calls) },
    ...{ cache: { kind: 'cache' }, database },
  });

  test('writes that stop at a cache are lost, and writes that continue are stored', () => {
    const eaten = run(cached(cacheThenMiss));
    expect(eaten.data).toMatchObject({ lost: eaten.data.acknowledged, stored: 0 });
    expect(eaten).toMatchObject({ met: false, errors: 0, explanation: { blame: { part: 'cache' } } });
    const kept = run(cached([{ to: 'database', when: 'write' }, ...cacheThenMiss]));
    expect(kept).toMatchObject({ met: true, data: { lost: 0, stored: kept.data.acknowledged } });
    expectNear(kept.data.stored, 1_000, 10);
  });

  test('a cache is no database', () => {
    expect(rulesOf(run({ clients: users('cache', { writes: 0.5 }), cache: { kind: 'cache' } }))).toEqual([
      'lost',
    ]);
  });

  const queued = (writes: number): object => ({
    ...{ clients: users('service', { writes }), service: service([{ to: 'queue' }]) },
    ...{ queue: { kind: 'queue', workers: 4, calls: [{ to: 'database' }] }, database },
  });
  const outage = { faults: [{ part: 'database', does: 'die' }] };

  test('a queue in front of a dead database loses 100 writes per second for 10 s', () => {
    const result = run(queued(1), outage);
    expect(result).toMatchObject({ met: false, errors: 0, parts: { queue: { dropped: result.data.lost } } });
    expectNear(result.data.lost, 1_000, 10);
    expect(storyOf(result, 'lost')).toEqual([
      'A client sends a write.',
      'Queue accepts it as a message.',
      'The client receives a success.',
      ...Array<string>(3).fill('A worker of Queue fails to process it: Database was unavailable.'),
      'The message has used all its attempts, and Queue discards it.',
      'The write is lost: it never reaches a database or an object store.',
    ]);
  });

  test('discarded messages are a miss even if they carry no write of a client', () => {
    expect(run(queued(0), outage).violations).toMatchObject([{ rule: 'lost', part: 'queue' }]);
  });

  test('replicas that are ten minutes behind report that lag, and serve stale reads', () => {
    const result = run({
      clients: users('database', { writes: 0.3, keys: 1 }),
      database: { ...database, replicas: 2, lagMs: 600_000 },
    });
    expectNear(result.parts.database?.lagMs?.p99, 600_000, 2);
    expect(result.data.stale).toBe(result.data.reads);
    expect(rulesOf(result)).toEqual(['staleMs']);
  });

  test('a failover loses the writes of one replication lag: 50 per second for 4 s', () => {
    const parts = {
      clients: users('database', { writes: 0.5 }),
      database: { ...database, replicas: 1, lagMs: 4_000, failoverMs: 0 },
    };
    const result = run(parts, { faults: [{ part: 'database', does: 'die', instances: 1 }] });
    expectNear(result.data.lost, 200, 15);
    expect(storyOf(result, 'lost')).toContain('Database fails over to a replica that has not received it.');
  });
});

describe('a backlog that keeps growing is a miss, however short the run', () => {
  const patient = { objective: { p99Ms: 600_000 }, seconds: 0.2 };
  const other = { kind: 'external', ms: 10, errors: 0 };
  const behind = (perSecond: number, call: object, settings: object): object => ({
    clients: users('service', { perSecond }),
    service: service([{ to: 'other', ...call }], { instances: 10, cores: 16, queue: 100_000, ...settings }),
    other,
  });

  test.each([
    ['pools', { pool: 70 }, { slots: 100_000 }, /connection pool from Service to External service/],
    ['slots', {}, { slots: 77 }, /concurrency limit, waiting for calls to External service/],
    ['cores', {}, { slots: 100_000, cores: 7 }, /CPU utilisation/],
  ])('%s that allow 70,000 requests per second', (_, call, settings, how) => {
    const result = run(behind(100_000, call, settings), patient);
    expect(result.violations).toMatchObject([{ part: 'service' }]);
    expect(result.explanation.blame?.how).toMatch(how);
    expect(run(behind(60_000, call, settings), patient).missed).toEqual([]);
  });
});

describe('blame follows the time of failed and slow requests', () => {
  test('a slow external service', () => {
    const { explanation } = run({
      ...{ clients: users('service'), service: service([{ to: 'payments' }]) },
      payments: { kind: 'external' },
    });
    expect(explanation.blame?.part).toBe('payments');
    expect(explanation.slow.spans[0]).toMatchObject({ part: 'payments', activity: 'service' });
    expectNear(explanation.slow.meanMs, 300, 10); // an exponential with a mean of 100 ms, given that it exceeds 200
  });

  test('a saturated database, although a limiter rejects the retries that it causes', () => {
    const { failures, explanation } = run({
      clients: clients({ to: 'door', tries: 5, timeoutMs: 50 }),
      door: { kind: 'limiter', perSecond: 150, calls: [{ to: 'database' }] },
      database: { ...database, cores: 1, readMs: 12 },
    });
    expect([failures[0]?.cause, explanation.blame?.part]).toEqual(['limited', 'database']);
  });

  test('cores that are saturated only briefly, and not an idle dependency', () => {
    const parts = {
      clients: clients({ to: 'service' }),
      service: service([{ to: 'database' }], { ms: 10, slots: 8, queue: 0 }),
      database,
    };
    const { blame } = run(parts, {
      seconds: 60,
      faults: [{ does: 'surge', times: 4, forMs: 2_000 }],
    }).explanation;
    expect(blame?.how).toBe('The CPU utilisation of Service is 99 % from 5 s to 7 s.');
  });

  test('a small pool, although the retries that it causes saturate the cores', () => {
    const parts = {
      clients: users('service', { perSecond: 1_000 }),
      service: service([{ to: 'photos', pool: 10 }], { slots: 10_000 }),
      photos: { kind: 'object-store' },
    };
    expect(run(parts, { seconds: 12 }).explanation.blame).toEqual({
      part: 'service',
      how: 'The connection pool from Service to Object store is exhausted.',
    });
  });
});

describe('resources are priced and finite', () => {
  const monthMillions = (perSecond: number): number => (perSecond * 730 * 3_600) / 1e6;

  test('external calls cost $1 per million, up to the provider’s rate limit', () => {
    const parts = { clients: clients({ to: 'store' }), store: { kind: 'external', ms: 1, errors: 0 } };
    expectNear(run(parts).cost, monthMillions(100), 5);
    const flooded = run(parts, { load: 10_000, seconds: 0.05 });
    expect(flooded.failures).toMatchObject([{ cause: 'limited', part: 'store' }]);
    expect(flooded.errors).toBeGreaterThan(0.7);
  });

  test('an object’s size costs storage, traffic and time', () => {
    const objects = (kb: number) =>
      run({ clients: clients({ to: 'store' }), store: { kind: 'object-store', kb, spread: 0 } });
    const large = objects(100_000);
    expectNear(large.latencyMs.mean, 30 + 80, 1);
    expectNear(large.cost, monthMillions(100) * (0.4 + 100_000 * 0.09) + 100 * 0.023, 5);
    expect(objects(1e9).errors).toBe(1);
  });

  test('cache memory costs $10 per GB after the first', () => {
    const parts = { clients: clients({ to: 'cache' }), cache: { kind: 'cache', entries: 10_000_000 } };
    expect(run(parts, { seconds: 1 }).parts.cache).toMatchObject({ memoryGb: 10, cost: 160 + 90 });
  });

  test('without a balancer, clients keep calling dead instances', () => {
    const options = { faults: [{ part: 'service', does: 'die', instances: 2, atMs: 0, forMs: 20_000 }] };
    const four = service([], { instances: 4 });
    expectNear(run({ clients: clients({ to: 'service' }), service: four }, options).errors, 0.5, 2);
    const balancer = { kind: 'balancer', calls: [{ to: 'service' }] };
    expect(run({ clients: clients({ to: 'balancer' }), balancer, service: four }, options).errors).toBe(0);
  });

  test('one row takes one write at a time, whatever the number of cores', () => {
    const parts = {
      clients: clients({ to: 'database' }, { perSecond: 10_000, writes: 1, keys: 1 }),
      database: { ...database, cores: 128, slots: 100 },
    };
    const { goodput, explanation } = run(parts, { seconds: 2 });
    expectNear(goodput, 1_000 / 0.5, 5);
    expect(explanation.blame?.how).toContain('row lock');
  });
});

describe('faults', () => {
  const always = { atMs: 0, forMs: 20_000 };

  test('a slowdown acts on an external service', () => {
    const parts = {
      clients: clients({ to: 'bank' }),
      bank: { kind: 'external', ms: 10, spread: 0, errors: 0 },
    };
    expectNear(
      run(parts, { faults: [{ part: 'bank', does: 'slow', times: 20, ...always }] }).latencyMs.mean,
      200,
      1,
    );
  });

  test.each(['vanish', 'err'])('`%s` of one instance in ten fails a tenth of the requests', (does) => {
    const parts = { clients: clients({ to: 'service' }), service: service([], { instances: 10 }) };
    expectNear(run(parts, { faults: [{ part: 'service', does, instances: 1, ...always }] }).errors, 0.1, 2);
  });

  test('the crash of one worker in four leaves a queue three', () => {
    const parts = {
      clients: clients({ to: 'jobs' }),
      jobs: { kind: 'queue', workers: 4, ms: 50, spread: 0 },
    };
    const { jobs } = run(parts, { faults: [{ part: 'jobs', does: 'die', instances: 1, ...always }] }).parts;
    expectNear(jobs?.busy, 0.75, 1);
    expect(jobs?.dropped).toBe(0);
  });

  test('an optional call through a breaker degrades the responses instead of failing them', () => {
    const parts = (optional: boolean): object => ({
      clients: clients({ to: 'service' }),
      service: service([{ to: 'breaker', optional }]),
      breaker: { kind: 'breaker', calls: [{ to: 'tips', timeoutMs: 100 }] },
      tips: { kind: 'external', ms: 10, errors: 0 },
    });
    const faults = [{ part: 'tips', does: 'vanish', ...always }];
    expect(run(parts(false), { faults })).toMatchObject({
      errors: 1,
      explanation: { blame: { part: 'tips' } },
    });
    expect(run(parts(true), { faults })).toMatchObject({ met: true, errors: 0, degraded: 1 });
  });

  test('a balancing policy applies to the live instances', () => {
    const p99 = (instances: number, faults: object[]): number =>
      run(
        {
          clients: users('balancer', { perSecond: 700 }),
          balancer: { kind: 'balancer', policy: 'least-busy', calls: [{ to: 'service' }] },
          service: service([], { instances, ms: 10 }),
        },
        { faults: faults.map((fault) => ({ part: 'service', ...always, ...fault })) },
      ).latencyMs.p99;
    const slow = { does: 'slow', times: 5 };
    expectNear(
      p99(10, [
        { ...slow, instances: 2 },
        { does: 'die', instances: 1 },
      ]),
      p99(9, [{ ...slow, instances: 1 }]),
      10,
    );
  });
});

describe('a cache starts in its steady state (Che’s approximation)', () => {
  const hitRatio = (traffic: object, cache: object): number | undefined =>
    run({
      clients: clients({ to: 'cache' }, { perSecond: 1_000, skew: 1, ...traffic }),
      cache: { kind: 'cache', ...cache },
    }).parts.cache?.hitRatio;

  test('with a million entries for ten million keys', () => {
    expectNear(hitRatio({ keys: 10_000_000 }, { entries: 1_000_000 }), 0.81, 2);
  });

  test('with 30 % writes, a key is cached if its last request was a read', () => {
    expectNear(hitRatio({ keys: 100_000, writes: 0.3 }, { entries: 100_000 }), 0.7, 2);
  });

  test('with a TTL, one miss is followed by rate × TTL hits', () => {
    expectNear(hitRatio({ keys: 50_000, skew: 0 }, { entries: 50_000, ttlMs: 100_000 }), 2 / 3, 2);
  });
});

test('the story of a write that is applied three times does not say twice', () => {
  const parts = { clients: clients({ to: 'database', tries: 3, timeoutMs: 100 }, { writes: 1 }), database };
  const faults = [{ does: 'lose-responses', part: 'database', share: 1, atMs: 0, forMs: 5_000 }];
  const { explanation } = run(parts, { seconds: 2, faults, objective: { duplicates: 0 } });
  expect(explanation.stories[0]?.steps.at(-1)?.text).toBe('The write has taken effect more than once.');
});
