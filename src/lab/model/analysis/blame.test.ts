import { describe, expect, test } from 'vitest';
import { clients, run, type TestRunOptions } from '../../engine/run-fixture.ts';

const service = (calls: object[], settings: object = {}): object => ({ kind: 'service', calls, ...settings });
const database = { kind: 'database' };
const users = (operations: object, to = 'app'): object => clients({ to }, { operations });
const save = { type: 'write', perSecond: 20 };
const blame = (parts: object, options: TestRunOptions = {}): string => {
  const { part, how } = run(parts, { seconds: 6, ...options }).explanation.blame ?? {};
  return `${String(part)}: ${String(how)}`;
};

describe('skipped work is blamed on the component that should have done it', () => {
  const cache = { kind: 'cache' };
  const bank = { kind: 'external', title: 'Bank', ms: 20, errors: 0 };
  const queue = { kind: 'queue', calls: [{ to: 'bank' }], workers: 10 };
  test.each<[string, object, object[], object, string]>([
    [
      'writes that end in a cache',
      { save, view: { perSecond: 80 } },
      [{ to: 'cache' }, { to: 'database', when: 'miss' }],
      { cache, database },
      'database: The data of the “save” requests never reaches Database, which must store it, so the “view” requests cannot read it.',
    ],
    [
      'reads that reach no store',
      { save, view: { perSecond: 80 } },
      [{ to: 'database', when: 'write' }],
      { database },
      'database: The “view” requests never reach Database, which must supply their data.',
    ],
    [
      'writes without any store',
      { save },
      [],
      {},
      'app: The “save” requests never reach a database or an object store, which must store their data.',
    ],
    [
      'a needed call behind a queue',
      { save: { ...save, needs: ['bank'] } },
      [{ to: 'database' }, { to: 'queue' }],
      { database, queue, bank },
      'bank: The “save” requests reach Bank only through a queue, but it must serve them before the response.',
    ],
    [
      'a needed call that is optional',
      { save: { ...save, needs: ['bank'] } },
      [{ to: 'database' }, { to: 'bank', optional: true, timeoutMs: 10 }],
      { database, bank },
      'bank: Bank must serve requests before their response, but is skipped when an optional call fails or times out.',
    ],
    [
      'background work that is never started',
      { save: { ...save, eventually: ['bank'] } },
      [{ to: 'database' }],
      { database, bank },
      'bank: The “save” requests never reach Bank, which must process them.',
    ],
    [
      'a wanted component that the design lacks',
      { save: { ...save, wants: ['kind:external'], objective: { degraded: 0.1 } } },
      [{ to: 'database' }],
      { database },
      'app: The “save” requests never reach the missing component “external”, which must serve them for a full response.',
    ],
  ])('%s', (_, operations, calls, others, expected) => {
    expect(blame({ users: users(operations), app: service(calls), ...others })).toBe(expected);
  });

  test('a lost write is explained by its decisive step', () => {
    const parts = { users: users({ save }), app: service([{ to: 'cache' }]), cache };
    expect(blame(parts)).toMatch(/^cache: For example: .* It reaches Cache, which is not durable\./);
  });
});

describe('saturation is quoted for the period and the instances that had it', () => {
  const balancer = { kind: 'balancer', calls: [{ to: 'app' }] };
  const fleet = {
    users: clients({ to: 'balancer' }),
    balancer,
    app: service([], { instances: 4, cores: 1, ms: 25, spread: 0, queue: 0, slots: 4 }),
  };
  const period = { atMs: 2_000, forMs: 3_000 };

  test('a surge', () => {
    expect(blame(fleet, { moments: 6, faults: [{ does: 'surge', times: 4, ...period }] })).toBe(
      'app: The CPU utilisation of Service is 100 % from 2 s to 5 s.',
    );
  });

  test('a fleet that has lost instances', () => {
    expect(
      blame(fleet, { moments: 6, faults: [{ does: 'die', part: 'app', instances: 3, ...period }] }),
    ).toBe(
      'app: While 3 of the 4 instances of Service are down, the CPU utilisation of the rest is 100 % from 2 s to 5 s.',
    );
  });

  test('one slow instance', () => {
    expect(
      blame(fleet, { load: 0.5, faults: [{ does: 'slow', part: 'app', instances: 1, ...period }] }),
    ).toMatch(
      /^app: The busiest instance of Service is at (99|100) % CPU utilisation from 2(\.\d)? s to 5(\.\d)? s; the average is [45]\d %\.$/,
    );
  });

  test('a database that works off the backlog of its outage', () => {
    const parts = {
      users: clients({ to: 'queue' }, { writes: 1, perSecond: 200 }),
      queue: { kind: 'queue', workers: 1, ms: 0.2, tries: 20, calls: [{ to: 'database' }] },
      database: { ...database, cores: 1, writeMs: 6, spread: 0 },
    };
    const faults = [{ does: 'die', part: 'database', atMs: 0, forMs: 2_000 }];
    expect(blame(parts, { seconds: 12, faults })).toMatch(
      /^database: The CPU utilisation of Database is 9\d % from 2(\.\d)? s to 12 s\./,
    );
  });

  test('a worker that waits for a dependency is not a busy core', () => {
    const result = run(
      {
        users: clients({ to: 'queue' }, { writes: 1 }),
        queue: { kind: 'queue', workers: 1, ms: 2, tries: 20, retryDelayMs: 0, calls: [{ to: 'database' }] },
        database: { ...database, writeMs: 10 },
      },
      { seconds: 6, load: 2, faults: [{ does: 'die', part: 'database', atMs: 1_000, forMs: 1_000 }] },
    );
    expect(result.explanation.blame?.how).toBe(
      'All workers of Queue are busy, waiting for calls to Database.',
    );
    expect(result.happenings.map(({ text }) => text).join()).not.toContain('cores');
  });
});

describe('a failover', () => {
  const failOver = (readMs: number, objective: object) =>
    run(
      {
        users: clients({ to: 'database' }, { writes: 0.5 }),
        database: {
          ...database,
          replicas: 1,
          replication: 'sync',
          lagMs: 1,
          failoverMs: 2_000,
          cores: 1,
          readMs,
          writeMs: 5,
          applying: 0,
        },
      },
      {
        seconds: 12,
        objective,
        faults: [
          { does: 'die', part: 'database', role: 'primary', atMs: 1_000, forMs: 20_000, detectMs: 1_000 },
        ],
      },
    );

  test('is named as the end of an outage, and marked in the timeline', () => {
    const { explanation, happenings } = failOver(1, {});
    expect(explanation.blame?.how).toMatch(
      /fail from 1 s to 4 s, because 1 of the 2 instances of Database is down\. Then a replica takes over\.$/,
    );
    expect(happenings.filter(({ label }) => label)).toMatchObject([
      { label: 'crash', atMs: 1_000, forMs: 20_000 },
      { label: 'detection', atMs: 2_000 },
      { label: 'failover', atMs: 4_000 },
    ]);
  });

  test('is not blamed for errors that the objective allows', () => {
    const { failures, explanation } = failOver(16, { recoverMs: 4_000, errors: 0.001 });
    expect(failures[0]?.cause).toBe('down');
    expect(explanation.blame?.how).toMatch(/^While 1 of the 2 instances of Database is down, the CPU/);
  });
});

test('a violation states the measured value and the limit', () => {
  const parts = {
    users: clients({ to: 'app' }, { writes: 1 }),
    app: service([], { ms: 124, spread: 0, cores: 64 }),
  };
  const faults = [{ does: 'err', part: 'app', atMs: 1_000, forMs: 9_000, share: 0.5 }];
  const objective = { p99Ms: 121, recoverMs: 1_000, faultErrors: 0.125 };
  expect(
    run(parts, { seconds: 6, faults, objective }).missed.map((text) => text.replace(/^[\d,]+/, 'N')),
  ).toEqual([
    'There is no recovery in the 5 s until the run ends; the limit is 1 s.',
    'N % of the requests fail from 1 s to 2 s; the limit is 12.5 %.',
    'The p99 latency is 120 ms, not counting 1 s to 2 s; unrounded, that is just over the limit of 121 ms.',
    'N % of the requests fail, not counting 1 s to 2 s; the limit is 1 %.',
    'N acknowledged writes (100 %) are lost; the limit is 0 %.',
  ]);
});

test.each([
  ['duplicates', 'lose-responses', { to: 'database', tries: 2, timeoutMs: 50 }],
  ['deadLetters', 'die', { to: 'queue' }],
] as const)('the time series has the %s where the fault was', (name, does, call) => {
  const queue = { kind: 'queue', tries: 1, deadLetter: true, calls: [{ to: 'database' }] };
  const { moments, data } = run(
    { users: clients(call, { writes: 1 }), queue, database },
    { seconds: 6, moments: 6, faults: [{ does, part: 'database', atMs: 2_000, forMs: 1_000 }] },
  );
  const counts = moments.map((moment) => moment[name] ?? 0);
  expect(counts.reduce((sum, count) => sum + count)).toBe(data[name]);
  expect(counts[2]).toBeGreaterThan(0.9 * data[name]);
});

test.each([{}, { recoverMs: 5_000, faultErrors: 0.02 }])(
  'slots are held by the callee that never answers, with the objective %j',
  (objective) => {
    const calls = [
      { to: 'cache', timeoutMs: 1_000 },
      { to: 'database', when: 'miss' },
    ];
    const parts = {
      clients: clients({ to: 'app', timeoutMs: 5_000 }, { perSecond: 200, writes: 0 }),
      app: service(calls, { ms: 1, slots: 10, queue: 10 }),
      cache: { kind: 'cache', nodes: 3, entries: 100 },
      database,
    };
    const faults = [
      { does: 'vanish', part: 'cache', role: 'hottest', atMs: 1_000, forMs: 60_000, detectMs: 60_000 },
    ];
    expect(blame(parts, { faults, objective, seconds: 6.2 })).toContain('waiting for calls to Cache');
  },
);
