import { counted, duration, exact, percent, rounded } from '../../figures/parts/quantity.ts';
import type { Design, Objective } from '../model/design.ts';
import type { Part } from '../model/parts.ts';
import type { Cause, PartResult, Result } from '../model/result.ts';

/** The name of a part in the picture and in sentences. */
export const titleOf = ({ parts }: Pick<Design, 'parts'>, id: string): string => parts[id]?.title ?? id;

/** How many machines a part is, each with its share of the work. */
export function countOf(part: Part): number {
  if (part.kind === 'service') return part.instances;
  if (part.kind === 'cache') return part.nodes;
  if (part.kind === 'database') return part.shards * (1 + part.replicas);
  return part.kind === 'queue' ? part.workers : 1;
}

/** Kinds that have cores, which can be busy. */
const working: readonly Part['kind'][] = ['service', 'cache', 'database', 'queue'];
export const works = (part: Part): boolean => working.includes(part.kind);

export const perSecond = (rate: number): string => `${rounded(rate)}/s`;
export const ms = (time: number): string => duration(time / 1_000, 2);
/** A share to two digits; what rounds to all or nothing is not called so unless it is. */
export const share = (value: number): string => percent(Number(value.toPrecision(2)));

/** What stands below a part's name; clients say how much they ask. */
export function stateOf(part: Part, result: PartResult | undefined, load: number): string {
  if (part.kind === 'clients') return perSecond(part.perSecond * load);
  return result && works(part) ? percent(Math.round(result.busy * 100) / 100) : '';
}

const causes: Record<Cause, string> = {
  timeout: 'too late',
  refused: 'refused',
  limited: 'turned away by the limit',
  open: 'stopped by the open breaker',
  down: 'nobody there',
  error: 'answered with an error',
  own: 'your code threw',
};

/** Why requests failed, the most frequent cause first: `Links: too late`. */
const failuresOf = (design: Design, { failures }: Result): [name: string, share: string][] =>
  failures.map((failure) => [
    `${titleOf(design, failure.part)}: ${causes[failure.cause]}`,
    share(failure.share),
  ]);

/** Everything that was measured of all requests, by name. */
export const totalsOf = (design: Design, result: Result): (readonly [name: string, value: string])[] => [
  ['asked', perSecond(result.offered)],
  ['answered (throughput)', perSecond(result.throughput)],
  ['in time (goodput)', perSecond(result.goodput)],
  ...(['p50', 'p95', 'p99'] as const).map(
    (name) => [name, result.good > 0 ? ms(result.latencyMs[name]) : '–'] as const,
  ),
  ...failuresOf(design, result),
];

/** Everything that was measured of a part and says something, by name. */
export function detailsOf(part: Part, result: PartResult): [name: string, value: string][] {
  const { queue, hitRatio, lagMs, queuedMs, wasted, failed, threw } = result;
  const rows: [string, string | false | undefined][] = [
    ['machines', works(part) && exact(countOf(part))],
    ['gets', part.kind !== 'clients' && perSecond(result.perSecond)],
    ['busy', works(part) && share(result.busy)],
    ['waiting', queue >= 0.5 && counted(Number(queue.toPrecision(2)), 'request')],
    ['answers within (p99)', part.kind !== 'clients' && result.tookMs.max > 0 && ms(result.tookMs.p99)],
    ['hit ratio', hitRatio !== undefined && share(hitRatio)],
    ['replicas are behind (p99)', lagMs && ms(lagMs.p99)],
    ['done within (p99)', queuedMs && ms(queuedMs.p99)],
    ['refused or failed', failed > 0 && exact(failed)],
    ['work for nobody', wasted >= 0.005 && share(wasted)],
    ['your code threw', threw],
    ['costs', result.cost > 0 && `$${rounded(result.cost)} a month`],
  ];
  return rows.filter((row): row is [string, string] => Boolean(row[1]));
}

export const objectiveOf = ({ p99Ms, errors }: Objective): string =>
  `99 % of the answers within ${ms(p99Ms)}, and at most ${percent(errors)} failed`;
