import type { Design, ComponentFault } from '../../model/design.ts';
import type { ObjectiveViolation, WriteStory } from '../../model/findings.ts';
import { findDataViolations } from '../../model/analysis/objective.ts';
import type { OperationResult } from '../../model/result.ts';
import { tellStaleRead, tellWrite } from '../data/stories.ts';
import { ratio } from './component-result.ts';
import { Histogram } from './histogram.ts';
import { mergeData, mergeTallies, sumOf, type OperationMetrics, type Tally } from './operation-metrics.ts';
import type { MetricsRecorder } from './recorder.ts';
import { judgeSeries } from './stability.ts';

/** Operations that are judged together. */
export interface Summary {
  name: string | undefined;
  result: OperationResult;
  intervals: Tally[];
  violations: ObjectiveViolation[];
  stories: WriteStory[];
}

export function summariseGroup(
  design: Design,
  { samples, intervalMs, from }: MetricsRecorder,
  group: readonly OperationMetrics[],
  faults: readonly ComponentFault[],
): Summary {
  const only = group.length === 1 ? group[0] : undefined;
  const name = only?.operation.traffic.name;
  const objective = only?.objective ?? design.objective;
  const intervals = (group[0]?.intervals ?? []).map((_, index) =>
    mergeTallies(group.map((metrics) => metrics.intervals[index] as Tally)),
  );
  const latencyMs = Histogram.merge(group.map(({ latency }) => latency)).summary();
  const sent = sumOf(intervals, (one) => one.sent);
  const good = sumOf(intervals, (one) => one.good);
  // A run that was stopped has not completed all its intervals.
  const completed = intervals.slice(0, samples.length - 1);
  const { stability, violations } = judgeSeries(
    { intervals: completed, planned: intervals.length, intervalMs, p99Ms: latencyMs.p99 },
    objective,
    faults,
  );
  const degraded = ratio(
    sumOf(group, (one) => one.degraded),
    good,
  );
  const result = {
    sent,
    good,
    errors: ratio(sent - good, sent),
    degraded,
    latencyMs,
    data: mergeData(group),
    stability,
  };
  const stories = group.flatMap(({ operation, examples: { lost, duplicate, stale, ownStale } }) => {
    const context = { design, operation, from };
    const missesOwn = result.data.ownStale > result.data.ownReads * (objective.ownStale ?? 1);
    const read = missesOwn ? ownStale : (stale ?? ownStale);
    return [
      ...(lost ? [tellWrite(context, 'lost', lost)] : []),
      ...(read ? [tellStaleRead(context, read)] : []),
      ...(duplicate ? [tellWrite(context, 'duplicate', duplicate)] : []),
    ];
  });
  const writes = sumOf(
    group,
    (one) => sumOf(one.intervals, (interval) => interval.sent) * one.operation.traffic.writes,
  );
  const all = [...violations, ...findDataViolations(objective, { ...result, writes, stories })];
  const labelled =
    name === undefined ? all : all.map((one) => ({ ...one, operation: name, text: `${name}: ${one.text}` }));
  return { name, result, intervals: completed, violations: labelled, stories };
}

/** One story for each problem, from an operation that misses its objective because of it if there is one. */
export function chooseStories(groups: readonly Summary[]): WriteStory[] {
  const rules = { lost: ['lost'], stale: ['staleMs', 'ownStale'], duplicate: ['duplicates'] };
  return Object.entries(rules).flatMap(([problem, names]) => {
    const violating = groups.filter(({ violations }) => violations.some(({ rule }) => names.includes(rule)));
    return (
      [...violating, ...groups]
        .flatMap(({ stories }) => stories)
        .find((story) => story.problem === problem) ?? []
    );
  });
}
