import { expect, test } from 'vitest';
import { sum } from 'lockstep/figures/parts/sum.ts';
import { simulatePolicy, policies, queuesAt, type Policy, type Settings } from './model.ts';
import { summariseMoment, summarise } from './summary.ts';

const initial: Settings = { load: 70, servers: 10, slow: 1, weak: 0 };
const p99 = (policy: Policy, run: Settings) => simulatePolicy(policy, run).p99;

test('with 1 % slow requests, two choices beats round robin and random, and least connections is at least as good', () => {
  const [roundRobin, random, two, all] = policies.map((policy) => p99(policy, initial));
  expect(two).toBeLessThan((roundRobin ?? 0) / 1.3);
  expect(two).toBeLessThan((random ?? 0) / 1.3);
  expect(all).toBeLessThanOrEqual(two ?? 0);
});

test('with identical requests, round robin beats two choices and random', () => {
  const even = { ...initial, slow: 0 };
  expect(p99('round robin', even)).toBeLessThan(p99('two choices', even));
  expect(p99('round robin', even)).toBeLessThan(p99('random', even) / 2);
});

test('round robin overloads a half-speed server, and least connections does not', () => {
  const weak = { ...initial, slow: 0, weak: 1, load: 90 };
  expect(p99('round robin', weak)).toBeGreaterThan(1);
  expect(p99('least connections', weak)).toBeLessThan(0.2);
});

test('each sample has one queue per server, and the mean length matches Little’s law', () => {
  const result = simulatePolicy('random', { ...initial, slow: 0, load: 80 });
  const counts = result.queues.map((queue) => sum(queue));
  expect(result.queues.every((queue) => queue.length === 10)).toBe(true);
  const mean = sum(counts) / counts.length;
  // M/D/1 at 80 % utilisation: each server has 0.8 requests in service and 1.6 waiting.
  expect(mean / 24).toBeGreaterThan(0.85);
  expect(mean / 24).toBeLessThan(1.15);
  expect(queuesAt(result, 100)).toBe(result.queues.at(-1));
});

test('policies with equal latencies are reported as tied', () => {
  const summaryFor = (overrides: Partial<Settings>) => {
    const run = { ...initial, ...overrides };
    return summarise(policies.map((policy) => ({ policy, p99: p99(policy, run) })));
  };
  expect(summaryFor({ load: 10, slow: 5 })).toContain('equally good');
  expect(summaryFor({})).toMatch(/“least connections” is best .* worst/);
  const tied = summarise([
    { policy: 'round robin', p99: 0.01 },
    { policy: 'random', p99: 0.03 },
    { policy: 'two choices', p99: 0.010_01 },
    { policy: 'least connections', p99: 0.01 },
  ]);
  expect(tied).toMatch(/“round robin”, .* are best .* “random” is worst/);
});

test('the summary of a moment gives the longest queue and the idle servers', () => {
  expect(summariseMoment(queuesAt(simulatePolicy('round robin', initial), 75))).toMatch(
    /152\srequests, and 2 of 10 are idle/,
  );
  expect(summariseMoment([1, 0])).toMatch(/1\srequest, and 1 of 2 is idle/);
  expect(summariseMoment([3, 1])).toContain('none is idle');
  expect(summariseMoment([0, 0])).toContain('all servers are idle');
});
