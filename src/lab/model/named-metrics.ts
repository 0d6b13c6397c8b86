import type { Design } from './design.ts';
import type { Measurement } from '../engine/figure-api.ts';
import type { ComponentResult, SimulationResult } from './result.ts';
import { displayName } from './format.ts';

/**
 * The overall metrics that a lesson can quote, by their labels in the figure. Times are in ms, shares from 0 to
 * 1.
 */
const overallMetrics: Readonly<Record<string, (result: SimulationResult) => number>> = {
  'answered in time': ({ goodput }) => goodput,
  median: ({ latencyMs }) => latencyMs.p50,
  p99: ({ latencyMs }) => latencyMs.p99,
  failed: ({ errors }) => errors,
  'a month': ({ cost }) => cost,
};

/** The same per component. A lesson puts the component's title first: `Posts: busy`. */
const componentMetrics: Readonly<Record<string, (result: ComponentResult) => number | undefined>> = {
  gets: ({ perSecond }) => perSecond,
  busy: ({ busy }) => busy,
  busiest: ({ busiest }) => busiest,
  waiting: ({ queue }) => queue,
  'longest queue': ({ longestQueue }) => longestQueue,
  'answers within': ({ tookMs }) => tookMs.p99,
  'hit ratio': ({ hitRatio }) => hitRatio,
  'done within': ({ queuedMs }) => queuedMs?.p99,
  'replicas are behind': ({ lagMs }) => lagMs?.p99,
  'work for nobody': ({ wasted }) => wasted,
  connections: ({ connections }) => connections,
  costs: ({ cost }) => cost,
};

/** The value of a named metric, or undefined if the run has none. */
export function readMetric(design: Design, measured: Measurement, name: string): number | undefined {
  const [title = '', value] = name.split(': ');
  if (value === undefined) return overallMetrics[title]?.(measured);
  const part = Object.keys(design.parts).find((id) => displayName(design, id) === title);
  const result = measured.parts[part ?? ''];
  return result && componentMetrics[value]?.(result);
}

/** All metric names, for error messages. */
export const metricNames: readonly string[] = [
  ...Object.keys(overallMetrics),
  ...Object.keys(componentMetrics).map((name) => `<part>: ${name}`),
];
