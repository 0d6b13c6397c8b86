import { counted, duration, exact, percent, rounded } from '../../../figures/parts/quantity.ts';
import type { Design, Objective } from '../../model/design.ts';
import type { Component } from '../../model/components.ts';
import type { FailureCause, ComponentResult, SimulationResult } from '../../model/result.ts';

/** The name of a part in the picture and in sentences. */
export const titleOf = ({ parts }: Pick<Design, 'parts'>, id: string): string => parts[id]?.title ?? id;

/** How many machines a part is, each with its share of the work. */
export function countOf(component: Component): number {
  if (component.kind === 'service') return component.instances;
  if (component.kind === 'cache') return component.nodes;
  if (component.kind === 'database') return component.shards * (1 + component.replicas);
  return component.kind === 'queue' ? component.workers : 1;
}

/** Kinds that have cores, which can be busy. */
const working: readonly Component['kind'][] = ['service', 'cache', 'database', 'queue'];
export const works = (component: Component): boolean => working.includes(component.kind);

export const formatRate = (rate: number): string => `${rounded(rate)}/s`;
export const formatMs = (time: number): string => duration(time / 1_000, 2);
/** A share to two digits; what rounds to all or nothing is not called so unless it is. */
export const formatShare = (value: number): string => percent(Number(value.toPrecision(2)));

/** What stands below a part's name; clients say how much they ask. */
export function statusLabel(component: Component, result: ComponentResult | undefined, load: number): string {
  if (component.kind === 'clients') return formatRate(component.perSecond * load);
  return result && works(component) ? percent(Math.round(result.busy * 100) / 100) : '';
}

const causeLabels: Record<FailureCause, string> = {
  timeout: 'too late',
  refused: 'refused',
  limited: 'turned away by the limit',
  open: 'stopped by the open breaker',
  down: 'nobody there',
  error: 'answered with an error',
  own: 'your code threw',
};

/** Why requests failed, the most frequent cause first: `Links: too late`. */
const failureRows = (design: Design, { failures }: SimulationResult): [name: string, share: string][] =>
  failures.map((failure) => [
    `${titleOf(design, failure.part)}: ${causeLabels[failure.cause]}`,
    formatShare(failure.share),
  ]);

/** Everything that was measured of all requests, by name. */
export const summaryRows = (
  design: Design,
  result: SimulationResult,
): (readonly [name: string, value: string])[] => [
  ['asked', formatRate(result.offered)],
  ['answered (throughput)', formatRate(result.throughput)],
  ['in time (goodput)', formatRate(result.goodput)],
  ...(['p50', 'p95', 'p99'] as const).map(
    (name) => [name, result.good > 0 ? formatMs(result.latencyMs[name]) : '–'] as const,
  ),
  ...failureRows(design, result),
];

/** Everything that was measured of a part and says something, by name. */
export function componentRows(
  component: Component,
  result: ComponentResult,
): [name: string, value: string][] {
  const { queue, hitRatio, lagMs, queuedMs, wasted, failed, threw } = result;
  const rows: [string, string | false | undefined][] = [
    ['machines', works(component) && exact(countOf(component))],
    ['gets', component.kind !== 'clients' && formatRate(result.perSecond)],
    ['busy', works(component) && formatShare(result.busy)],
    ['waiting', queue >= 0.5 && counted(Number(queue.toPrecision(2)), 'request')],
    [
      'answers within (p99)',
      component.kind !== 'clients' && result.tookMs.max > 0 && formatMs(result.tookMs.p99),
    ],
    ['hit ratio', hitRatio !== undefined && formatShare(hitRatio)],
    ['replicas are behind (p99)', lagMs && formatMs(lagMs.p99)],
    ['done within (p99)', queuedMs && formatMs(queuedMs.p99)],
    ['refused or failed', failed > 0 && exact(failed)],
    ['work for nobody', wasted >= 0.005 && formatShare(wasted)],
    ['your code threw', threw],
    ['costs', result.cost > 0 && `$${rounded(result.cost)} a month`],
  ];
  return rows.filter((row): row is [string, string] => Boolean(row[1]));
}

export const describeObjective = ({ p99Ms, errors }: Objective): string =>
  `99 % of the answers within ${formatMs(p99Ms)}, and at most ${percent(errors)} failed`;
