import { describe, expect, test } from 'vitest';
import { breaker } from '../../katas/circuit-breaker/lab.ts';
import { balancer } from '../../katas/load-balancer/lab.ts';
import { checkDesign, simulate } from '../../src/lab/index.ts';
import type { LearnerBalancer, LearnerBreaker, LearnerCode } from '../../src/lab/model/learner-code.ts';

const fail = (): never => {
  throw new Error('lost');
};

describe('a learner’s load balancer', () => {
  /** Four instances at 50 % utilisation. One is three times slower, and two crash for half a second. */
  const faults = [
    { does: 'slow', part: 'site', instances: 1, times: 3, atMs: 0, forMs: 4_000 },
    { does: 'die', part: 'site', instances: 2, atMs: 3_000, forMs: 500 },
  ];
  const run = (own: LearnerCode, policy: string, changes: Record<string, unknown> = {}) => {
    const { call = {}, site = {}, ...rest } = changes as Record<string, object>;
    const parts = {
      clients: { kind: 'clients', perSecond: 400, calls: [{ to: 'front', tries: 1 }] },
      front: { kind: 'balancer', policy, calls: [{ to: 'site', tries: 1, ...call }] },
      site: { kind: 'service', instances: 4, cores: 1, ms: 5, ...site },
    };
    return simulate(checkDesign({ parts, faults, ...rest }, 'a site'), { seconds: 4, own: { front: own } });
  };
  /** The solution, with some methods replaced. */
  const altered = (change: (real: LearnerBalancer) => Partial<LearnerBalancer>): LearnerCode => ({
    balancer: (options) => {
      const real = balancer(options);
      return {
        pick: () => real.pick(),
        release: (server) => real.release(server),
        add: (server) => real.add(server),
        remove: (server) => real.remove(server),
        setHealthy: (server, healthy) => real.setHealthy(server, healthy),
        ...change(real),
      };
    },
  });

  test.each(['round-robin', 'two-choices', 'least-busy'])('performs like the built-in %s', (policy) => {
    const own = run({ balancer }, policy);
    const builtIn = run({}, policy);
    expect(own.parts.front?.threw).toBeUndefined();
    expect(own.errors).toBeCloseTo(builtIn.errors, 1);
    expect(own.latencyMs.p50 / builtIn.latencyMs.p50).toBeGreaterThan(0.7);
    expect(own.latencyMs.p50 / builtIn.latencyMs.p50).toBeLessThan(1.3);
  });

  test('that never releases a server overloads the slow one', () => {
    const leaks = altered(() => ({ release: () => {} }));
    expect(run(leaks, 'least-busy').latencyMs.p99).toBeGreaterThan(
      3 * run({ balancer }, 'least-busy').latencyMs.p99,
    );
  });

  test('that ignores health checks keeps calling crashed instances', () => {
    const crash = { faults: faults.slice(1) };
    const deaf = altered(() => ({ setHealthy: () => {} }));
    expect(run(deaf, 'round-robin', crash).errors).toBeGreaterThan(0.04);
    expect(run({ balancer }, 'round-robin', crash).errors).toBeLessThan(0.01);
  });

  test('gets one release per pick, through timeouts, retries, hedges, pools and a total outage', () => {
    const inFlight = new Map<unknown, number>();
    let lowest = 0;
    const counted = altered((real) => ({
      pick: () => {
        const server = real.pick();
        inFlight.set(server, (inFlight.get(server) ?? 0) + 1);
        return server;
      },
      release: (server) => {
        inFlight.set(server, (inFlight.get(server) ?? 0) - 1);
        lowest = Math.min(lowest, ...inFlight.values());
        real.release(server);
      },
    }));
    const { parts } = run(counted, 'two-choices', {
      call: { timeoutMs: 30, tries: 2, hedgeMs: 10, pool: 8 },
      faults: [
        { does: 'vanish', part: 'site', instances: 1, atMs: 200, forMs: 500 },
        { does: 'die', part: 'site', instances: 4, atMs: 1_000, forMs: 200 },
        { does: 'die', part: 'front', atMs: 2_000, forMs: 200 },
      ],
    });
    expect(parts.front?.threw).toBeUndefined();
    expect(lowest).toBe(0);
    // The run ends with at most one call per connection in flight.
    expect([...inFlight.values()].reduce((sum, count) => sum + count)).toBeLessThanOrEqual(8);
  });

  test('follows autoscaling', () => {
    const surge = {
      site: { instances: 1, maxInstances: 12, startupMs: 200 },
      faults: [{ does: 'surge', part: 'clients', times: 2, atMs: 500, forMs: 3_500 }],
    };
    const own = run({ balancer }, 'least-busy', surge);
    const builtIn = run({}, 'least-busy', surge);
    expect(own.parts.front?.threw).toBeUndefined();
    expect(own.parts.site?.busiest).toBeCloseTo(builtIn.parts.site?.busiest ?? 0, 1);
    const keepsAll = altered(() => ({ remove: () => {} }));
    expect(run(keepsAll, 'least-busy', surge).parts.front?.threw).toContain('not one of the servers');
  });

  test('is not used for the random policy', () => {
    expect(run({ balancer: fail }, 'random')).toEqual(run({}, 'random'));
  });

  test.each([
    ['Error: lost', { balancer: fail }],
    ['Error: lost', altered(() => ({ pick: fail }))],
    ['Error: `pick()` returned undefined, which', altered(() => ({ pick: () => undefined }))],
    ['Error: `pick()` returned 0, which', altered(() => ({ pick: () => 0 }))],
  ])('that fails with %s is a fault of the balancer (%#)', (message, own) => {
    const { missed, failures } = run(own, 'round-robin');
    expect(missed.join()).toContain(`Load balancer: your code threw ${message}`);
    expect(failures).toMatchObject([{ cause: 'own', part: 'front' }]);
  });

  test('that throws on release is reported', () => {
    expect(
      run(
        altered(() => ({ release: fail })),
        'round-robin',
      ).parts.front?.threw,
    ).toBe('Error: lost');
  });
});

describe('a learner’s circuit breaker', () => {
  const design = checkDesign(
    {
      parts: {
        clients: { kind: 'clients', perSecond: 200, calls: [{ to: 'fuse', tries: 1 }] },
        fuse: { kind: 'breaker', openMs: 500, calls: [{ to: 'bank', tries: 1 }] },
        bank: { kind: 'external', ms: 20, errors: 0 },
      },
      faults: [{ does: 'err', part: 'bank', share: 1, atMs: 500, forMs: 1_500 }],
    },
    'a checkout',
  );
  const run = (own: LearnerCode) => simulate(design, { seconds: 4, own: { fuse: own } });
  const always = (allow: LearnerBreaker['allow'], state = 'closed'): LearnerCode => ({
    breaker: () => ({ allow, state }),
  });

  test('opens and closes like the built-in one', () => {
    const own = run({ breaker });
    expect(own.failures[0]).toMatchObject({ cause: 'open', part: 'fuse' });
    expect(own.happenings.filter(({ part }) => part === 'fuse')).toHaveLength(2);
    expect(own).toEqual(run({}));
  });

  test('that never opens passes the whole outage on, and one that never closes prolongs it', () => {
    const right = run({ breaker });
    expect(run(always(() => () => {})).failures).toMatchObject([{ cause: 'error', part: 'bank' }]);
    const stuck = run({ breaker: (options) => breaker({ ...options, openMs: Infinity }) });
    expect(stuck.errors).toBeGreaterThan(1.5 * right.errors);
  });

  test.each([
    ['Error: lost', { breaker: fail }],
    ['Error: lost', always(fail)],
    ['Error: lost', always(() => fail)],
    ['Error: `allow()` returned true instead of a function', always(() => true)],
    ["Error: `state` is 'shut'", always(() => () => {}, 'shut')],
  ])('that fails with %s is a fault of the breaker (%#)', (message, own) => {
    expect(run(own).missed.join()).toContain(`Circuit breaker: your code threw ${message}`);
  });
});
