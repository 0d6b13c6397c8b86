import type { StateOf } from 'lockstep/figures/parts/fragment.ts';
import { evenly, numberKnob, wholeKnob } from 'lockstep/figures/parts/knobs.ts';
import { simulate, type Design } from 'lockstep/figures/parts/simulate.ts';

/** Few enough to simulate again on every slider step. */
const requests = 8000;
/** With this seed, the results are close to those of a run a hundred times as long. */
const seed = 6;

export const knobs = {
  /** Percentage of the total capacity. */
  load: numberKnob(70, evenly(10, 98, 2)),
  servers: wholeKnob(10, 2, 16),
  /** Percentage of requests that take 2 s instead of 10 ms. */
  slow: numberKnob(1, [0, 0.1, 0.2, 0.5, 1, 2, 3, 5]),
  /** The number of servers that run at half speed. */
  weak: wholeKnob(0, 0, 4),
  /** The time shown, as a percentage of the run. */
  at: numberKnob(75, evenly(0, 100, 0.5)),
};
type State = StateOf<typeof knobs>;
export type Settings = Omit<State, 'at'>;

/** The lab's name for each policy. */
const labPolicies = {
  'round robin': 'round-robin',
  random: 'random',
  'two choices': 'two-choices',
  'least connections': 'least-busy',
} as const;
export type Policy = keyof typeof labPolicies;
export const policies = Object.keys(labPolicies) as Policy[];

const shortMs = 10;
const longMs = 2_000;

/** The number of evenly spaced samples taken during a run. */
const sampleCount = 200;

export interface PolicyResult {
  policy: Policy;
  /** Latency percentiles, in seconds. */
  median: number;
  p99: number;
  seconds: number;
  /** For each sample, the number of requests at each server, waiting or in service. */
  queues: readonly (readonly number[])[];
}

/**
 * Runs the lab's simulator with the same requests for every policy. A server handles one request at a time.
 */
export function simulatePolicy(policy: Policy, { load, servers, slow, weak }: Settings): PolicyResult {
  const slowServers = Math.min(weak, servers);
  const meanMs = shortMs + (slow / 100) * (longMs - shortMs);
  const perSecond = ((servers - slowServers / 2) * (load / 100) * 1_000) / meanMs;
  const design = buildDesign(policy, { perSecond, servers, rare: slow / 100 });
  const slowdown = {
    does: 'slow',
    times: 2,
    share: 1,
    instances: slowServers,
    atMs: 0,
    forMs: 3_600_000,
  } as const;
  const seconds = requests / perSecond;
  const run = simulate(design, {
    ...{ seconds, seed, moments: sampleCount, watch: 'servers' },
    faults: slowServers > 0 ? [{ ...slowdown, part: 'servers' }] : [],
  });
  return {
    ...{ policy, seconds },
    median: run.latencyMs.p50 / 1_000,
    p99: run.latencyMs.p99 / 1_000,
    queues: run.moments.map(({ present = [] }) => present),
  };
}

/** `at` is a percentage of the run. */
export const queuesAt = ({ queues }: PolicyResult, at: number): readonly number[] =>
  queues[Math.max(0, Math.round((at / 100) * queues.length) - 1)] ?? [];

interface DesignOptions {
  perSecond: number;
  servers: number;
  rare: number;
}

function buildDesign(policy: Policy, { perSecond, servers, rare }: DesignOptions): Design {
  const noTimeout = { timeoutMs: 600_000, tries: 1, backoffMs: 0, cancels: false } as const;
  const plain = { parallel: false, optional: false, coalesce: false, idempotent: false, metadataOnly: false };
  const once = { when: 'always', times: 1, together: false, size: 1, consistency: 'eventual' } as const;
  const singleCall = { ...once, ...plain, ...noTimeout, separate: false };
  const buyers = { perSecond, writes: 0, keys: 1, skew: 0, daily: 0, connected: 0, tenants: 1 };
  const singleCore = { cores: 1, slots: 1_000_000, queue: 0, connections: 1, connectMs: 0 };
  const unused = { zones: 1, localEntries: 1, targetUtilisation: 1, startupMs: 0 };
  return {
    objective: { p99Ms: 600_000, errors: 1, queuedMs: 1 },
    parts: {
      buyers: { kind: 'clients', calls: [{ ...singleCall, to: 'balancer' }], ...buyers },
      balancer: {
        kind: 'balancer',
        ms: 0,
        policy: labPolicies[policy],
        calls: [{ ...singleCall, to: 'servers' }],
      },
      servers: {
        ...{ kind: 'service', calls: [], instances: servers, ...singleCore, ...unused },
        ...{ ms: shortMs, spread: 0, rare, rareMs: longMs },
      },
    },
    faults: [],
    incidents: [],
  };
}
