import type { StateOf } from '../../../src/figures/parts/fragment.ts';
import { evenly, numberKnob, wholeKnob } from '../../../src/figures/parts/knobs.ts';
import type { Design } from '../../../src/lab/model/design.ts';
import { simulate } from '../../../src/lab/engine/simulate.ts';

/** How many requests are measured: as many as can be played again for every step of a slider. */
const requests = 8000;
/** With this one, so few requests tell nearly what a hundred times as many do. */
const seed = 6;

export const knobs = {
  /** Percent of what all servers can do. */
  load: numberKnob(70, evenly(10, 98, 2)),
  servers: wholeKnob(10, 2, 16),
  /** Percent of the requests that take 2 s where the others take 10 ms. */
  slow: numberKnob(1, [0, 0.1, 0.2, 0.5, 1, 2, 3, 5]),
  /** Servers that are half as fast. */
  weak: wholeKnob(0, 0, 4),
  /** The moment that is shown, in percent of the run. */
  at: numberKnob(75, evenly(0, 100, 0.5)),
};
export type State = StateOf<typeof knobs>;
export type Run = Omit<State, 'at'>;

/** As the lab calls them. */
const ways = {
  'round robin': 'round-robin',
  random: 'random',
  'two choices': 'two-choices',
  'least connections': 'least-busy',
} as const;
export type Policy = keyof typeof ways;
export const policies = Object.keys(ways) as Policy[];

const [shortMs, longMs] = [10, 2_000];

/** So many moments of a run are kept, evenly from its beginning to its end. */
const moments = 200;

export interface Outcome {
  policy: Policy;
  /** The times that half of the requests keep within, and 99 %, in seconds. */
  median: number;
  p99: number;
  seconds: number;
  /** At each moment, how many requests are at each server, waiting or being served. */
  queues: readonly (readonly number[])[];
}

/** The lab plays the same requests for every policy; a server works on one at a time. */
export function outcomeOf(policy: Policy, { load, servers, slow, weak }: Run): Outcome {
  const few = Math.min(weak, servers);
  const meanMs = shortMs + (slow / 100) * (longMs - shortMs);
  const perSecond = ((servers - few / 2) * (load / 100) * 1_000) / meanMs;
  const design = designOf(policy, { perSecond, servers, rare: slow / 100 });
  const weakness = { does: 'slow', times: 2, share: 1, instances: few, atMs: 0, forMs: 3_600_000 } as const;
  const seconds = requests / perSecond;
  const result = simulate(design, {
    ...{ seconds, seed, moments, watch: 'servers' },
    faults: few > 0 ? [{ ...weakness, part: 'servers' }] : [],
  });
  return {
    ...{ policy, seconds },
    median: result.latencyMs.p50 / 1_000,
    p99: result.latencyMs.p99 / 1_000,
    queues: result.moments.map(({ present = [] }) => present),
  };
}

/** At a moment in percent of the run. */
export const queuesAt = ({ queues }: Outcome, at: number): readonly number[] =>
  queues[Math.max(0, Math.round((at / 100) * queues.length) - 1)] ?? [];

interface Servers {
  perSecond: number;
  servers: number;
  rare: number;
}

function designOf(policy: Policy, { perSecond, servers, rare }: Servers): Design {
  const patient = { timeoutMs: 600_000, tries: 1, backoffMs: 0, cancels: false } as const;
  const once = { when: 'always', times: 1, together: false, size: 1, ...patient } as const;
  const buyers = { perSecond, writes: 0, keys: 1, skew: 0, daily: 0, connected: 0 };
  const alone = { cores: 1, slots: 1_000_000, queue: 0, connections: 1, connectMs: 0 };
  return {
    objective: { p99Ms: 600_000, errors: 1, queuedMs: 1 },
    parts: {
      buyers: { kind: 'clients', calls: [{ ...once, to: 'balancer' }], ...buyers },
      balancer: { kind: 'balancer', ms: 0, policy: ways[policy], calls: [{ ...once, to: 'servers' }] },
      servers: {
        ...{ kind: 'service', calls: [], instances: servers, ...alone },
        ...{ ms: shortMs, spread: 0, rare, rareMs: longMs },
      },
    },
    faults: [],
    incidents: [],
  };
}
