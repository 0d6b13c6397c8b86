import type { Objective } from '../../model/design.ts';
import type { DataResult } from '../../model/findings.ts';
import type { ReadExample, WriteExample } from '../data/stories.ts';
import type { OperationState } from '../workload/operation-state.ts';
import { Histogram } from './histogram.ts';

/** The outcome of the requests that were sent in one period. */
export interface Tally {
  sent: number;
  good: number;
  /** Successes that took longer than the objective's `p99Ms`. */
  slow: number;
  lost: number;
  stale: number;
  duplicates: number;
  deadLetters: number;
  latency: Histogram;
}

export const sumOf = <T>(items: readonly T[], value: (item: T) => number): number =>
  items.reduce((sum, item) => sum + value(item), 0);

export const mergeTallies = (tallies: readonly Tally[]): Tally => ({
  sent: sumOf(tallies, ({ sent }) => sent),
  good: sumOf(tallies, ({ good }) => good),
  slow: sumOf(tallies, ({ slow }) => slow),
  lost: sumOf(tallies, ({ lost }) => lost),
  stale: sumOf(tallies, ({ stale }) => stale),
  duplicates: sumOf(tallies, ({ duplicates }) => duplicates),
  deadLetters: sumOf(tallies, ({ deadLetters }) => deadLetters),
  latency: Histogram.merge(tallies.map(({ latency }) => latency)),
});

const emptyData = (): Omit<DataResult, 'staleMs'> => ({
  acknowledged: 0,
  stored: 0,
  pending: 0,
  deadLetters: 0,
  lost: 0,
  duplicates: 0,
  reads: 0,
  stale: 0,
  tooStale: 0,
  ownReads: 0,
  ownStale: 0,
});

/** What happened to the requests of one operation that were sent in the measurement window. */
export class OperationMetrics {
  readonly operation: OperationState;
  readonly objective: Objective;
  /** The objective's `p99Ms`. */
  readonly slowMs: number = 0;
  readonly intervals: Tally[];
  readonly latency = new Histogram(7);
  degraded = 0;
  readonly data = emptyData();
  readonly staleAges = new Histogram(5);
  /** The first lost and duplicated write, and the oldest stale reads. */
  readonly examples: {
    lost?: WriteExample;
    duplicate?: WriteExample;
    stale?: ReadExample;
    ownStale?: ReadExample;
  } = {};
  readonly #from: number = 0;
  readonly #intervalMs: number = 0;

  constructor(
    operation: OperationState,
    objective: Objective,
    { from, intervalMs, count }: { from: number; intervalMs: number; count: number },
  ) {
    const own = Object.entries<number | undefined>(operation.traffic.objective).filter(
      ([, value]) => value !== undefined,
    );
    this.operation = operation;
    this.objective = { ...objective, ...Object.fromEntries(own) };
    this.slowMs = this.objective.p99Ms;
    this.#from = from;
    this.#intervalMs = intervalMs;
    this.intervals = Array.from({ length: count }, () => mergeTallies([]));
  }

  intervalAt(sentAt: number): Tally {
    const index = Math.floor((sentAt - this.#from) / this.#intervalMs);
    return this.intervals[Math.min(index, this.intervals.length - 1)] as Tally;
  }
}

export function mergeData(metrics: readonly OperationMetrics[]): DataResult {
  const data = emptyData();
  for (const name of Object.keys(data) as (keyof typeof data)[])
    data[name] = sumOf(metrics, (one) => one.data[name]);
  const staleAges = Histogram.merge(metrics.map((one) => one.staleAges));
  return { ...data, staleMs: staleAges.summary() };
}
