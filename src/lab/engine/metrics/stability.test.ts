import { expect, test } from 'vitest';
import { clients, expectNear, rulesOf, run, type TestRunOptions } from '../run-fixture.ts';

const parts = {
  clients: clients({ to: 'app', timeoutMs: 60_000 }, { perSecond: 100 }),
  app: { kind: 'service', cores: 1, ms: 5, spread: 0, slots: 100_000 },
};
const runWith = (options: TestRunOptions) => run(parts, { seconds: 60, ...options });
/** 200 requests per second too many for 5 s, and then 100 per second to spare: the backlog is gone after 10 s. */
const surge = { does: 'surge', times: 4, atMs: 10_000, forMs: 5_000 };

test('a short outage that the whole run dilutes is a miss in the worst window', () => {
  const faults = [{ part: 'app', does: 'err', atMs: 20_000, forMs: 2_000 }];
  expect(runWith({ faults, objective: { errors: 0.05 } }).met).toBe(true);
  const result = runWith({ faults, objective: { errors: 0.05, windowMs: 5_000 } });
  expect(rulesOf(result)).toEqual(['windowMs']);
  expectNear(result.stability.worstWindow.errors, 2 / 5, 15);
  expect(result.explanation.blame?.part).toBe('app');
});

test('recovery takes backlog / spare capacity', () => {
  const result = runWith({ faults: [surge], objective: { recoverMs: 15_000 } });
  expect(result).toMatchObject({ met: true, stability: { recovered: true } });
  expectNear(result.stability.recoveryMs, 10_000, 15);
  expect(rulesOf(runWith({ faults: [surge], objective: { recoverMs: 5_000 } }))).toContain('recoverMs');
  expect(rulesOf(runWith({ faults: [surge], objective: { recoverMs: 15_000, faultP99Ms: 1_000 } }))).toEqual([
    'faultP99Ms',
  ]);
});

test('the time series shows load and backlog per component', () => {
  const { moments } = runWith({ faults: [surge] });
  expectNear(moments[12]?.perSecond.app, 400, 15);
  expectNear(moments[14]?.queue.app, 1_000, 10);
  expect(moments[40]?.queue.app).toBeLessThan(10);
});

test('the time series shows when calls failed at a component', () => {
  const { moments } = runWith({ faults: [{ part: 'app', does: 'err', atMs: 20_000, forMs: 2_000 }] });
  expectNear(moments[21]?.failed?.app, 100, 25);
  expect([moments[19]?.failed, moments[23]?.failed]).toEqual([{ app: 0 }, { app: 0 }]);
});

test('a design that fails for as long as the fault lasts has not recovered', () => {
  const faults = [{ part: 'app', does: 'die', forMs: 600_000 }];
  const result = runWith({ faults, objective: { recoverMs: 10_000, faultErrors: 0.5 } });
  expect(result.stability).toMatchObject({ recovered: false, recoveryMs: 55_000 });
  expect(rulesOf(result)).toEqual(['recoverMs', 'faultErrors', 'errors']);
});

test.each([
  ['is cut short', { maxEvents: 5_000 }],
  ['ends before its fault', { faults: [surge], seconds: 5 }],
  ['ends before the time for recovery has passed', { faults: [surge], objective: { recoverMs: 50_000 } }],
])('a run that %s is not judged', (_, options) => {
  expect(runWith(options)).toMatchObject({ judged: false, met: false, violations: [{ rule: 'not-judged' }] });
});

test('`stopOnMiss` ends a run that can only miss, and changes no other', () => {
  const missing = runWith({ load: 3, stopOnMiss: true });
  expect(missing).toMatchObject({ met: false, judged: true, stoppedEarly: true });
  expect(missing.seconds).toBeLessThan(10);
  const passing = { faults: [surge], objective: { recoverMs: 15_000 } };
  expect(runWith({ ...passing, stopOnMiss: true })).toEqual(runWith(passing));
});

test('the time of a failed request adds up: two timeouts and the backoff between them', () => {
  const { failed } = run(
    {
      clients: clients({ to: 'app', timeoutMs: 100, tries: 2, backoffMs: 40 }),
      app: { kind: 'service', ms: 5, spread: 0, calls: [{ to: 'far' }], cores: 64, slots: 1_000 },
      far: { kind: 'external' },
    },
    { faults: [{ part: 'far', does: 'vanish', atMs: 0, forMs: 60_000 }] },
  ).explanation;
  expect(failed.spans.map(({ part, activity, ms }) => [part, activity, Math.round(ms / 5) * 5])).toEqual([
    ['far', 'no-response', 190],
    ['far', 'backoff', 20],
    ['app', 'service', 10],
  ]);
});

test('a backlog that stays is a miss, and one that drains slowly is not', () => {
  const afterStall = (ms: number) =>
    run(
      { clients: clients({ to: 'jobs' }), jobs: { kind: 'queue', ms, spread: 0 } },
      {
        seconds: 60,
        objective: { queuedMs: 600_000 },
        faults: [{ part: 'jobs', does: 'slow', times: 100, atMs: 0 }],
      },
    );
  expect(afterStall(9.95).missed.join()).toContain('does not drain');
  expect(afterStall(8.8).missed).toEqual([]);
});

test('a request that a fault catches in progress is exempt, like those sent during the fault', () => {
  const slow = {
    clients: clients({ to: 'app', timeoutMs: 60_000 }, { perSecond: 100 }),
    app: { kind: 'service', cores: 128, ms: 1_000, spread: 0, slots: 100_000 },
  };
  const faults = [{ part: 'app', does: 'die', atMs: 5_000, forMs: 100 }];
  const result = run(slow, { seconds: 10, faults, objective: { p99Ms: 2_000, errors: 0, recoverMs: 1_000 } });
  expect(result.errors).toBeGreaterThan(0.05);
  expect(result.missed).toEqual([]);
});
