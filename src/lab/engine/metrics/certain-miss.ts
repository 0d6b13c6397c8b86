import type { Design } from '../../model/design.ts';
import type { RunSettings } from '../core/run-settings.ts';
import { sumOf, type OperationMetrics, type Tally } from './operation-metrics.ts';
import { faultChanges, slowShare, suspendedIntervals } from './stability.ts';

/** A run sends at most this multiple of its expected requests, plus `extraRequests`. */
const margin = 1.2;
const extraRequests = 100;

/**
 * Returns a test of whether a run misses its objective whatever happens after `done` intervals: it has lost or
 * duplicated a write where none is allowed, or has used up the failed or slow requests that the whole run allows.
 */
export function watchForMiss(
  { parts }: Design,
  operations: readonly OperationMetrics[],
  { load, ms, moments, faults }: RunSettings,
): (done: number) => boolean {
  const intervalMs = ms / moments;
  const changes = faultChanges(faults, ms);
  // Unnamed streams are judged together, so each may use the allowance of all.
  const peakRate = ({ operation: { traffic } }: OperationMetrics): number =>
    sumOf(operations, ({ operation: { traffic: other } }) => {
      const clients = parts[other.clients];
      const daily = clients?.kind === 'clients' ? clients.daily : 0;
      return other.name === traffic.name ? other.perSecond * load * (1 + daily) : 0;
    });
  const surgeIn = (index: number): number =>
    faults
      .filter(
        ({ does, atMs, forMs }) =>
          does === 'surge' && atMs < (index + 1) * intervalMs && atMs + forMs > index * intervalMs,
      )
      .reduce((product, { times }) => product * Math.max(1, times), 1);

  const tests = operations.map((metrics) => {
    const { objective, data, intervals } = metrics;
    const { from, to } = suspendedIntervals(objective, changes, intervalMs);
    const indices = intervals.map((_, index) => index);
    const usesUp = (
      period: readonly number[],
      share: number,
      count: (tally: Tally) => number,
    ): ((done: number) => boolean) => {
      // Only a workload sends such an operation, so the number of its requests is unknown.
      if (metrics.operation.traffic.perSecond === 0) return () => false;
      const mostIn = (some: readonly number[]): number =>
        (margin * peakRate(metrics) * sumOf(some, surgeIn) * intervalMs) / 1_000 + extraRequests;
      const expected = mostIn(period);
      return (done) => {
        const past = period.filter((index) => index < done).map((index) => intervals[index] as Tally);
        const toCome = mostIn(period.filter((index) => index >= done));
        // The users of a workload can exceed the operation's rate, as by repeating failed requests.
        const most = Math.max(expected, sumOf(past, ({ sent }) => sent) + toCome);
        return sumOf(past, count) > share * most;
      };
    };
    const steady = indices.filter((index) => index < from || index >= to);
    const failed = ({ sent, good }: Tally): number => sent - good;
    return [
      () => data.lost > 0 && (objective.lost ?? 0) === 0,
      () => data.duplicates > 0 && objective.duplicates === 0,
      usesUp(steady, objective.errors, failed),
      usesUp(steady, slowShare, ({ slow }) => slow),
      usesUp(indices.slice(from, to), objective.faultErrors ?? 1, failed),
    ];
  });
  return (done) => tests.flat().some((test) => test(done));
}
