import type { Design } from './design.ts';
import type { Measured } from './play.ts';
import type { PartResult, Result } from './result.ts';
import { nameOf } from './words.ts';

/**
 * The overall metrics that a lesson can quote, by their labels in the figure. Times are in ms, shares from 0 to
 * 1.
 */
const ofAll: Readonly<Record<string, (result: Result) => number>> = {
  'answered in time': ({ goodput }) => goodput,
  median: ({ latencyMs }) => latencyMs.p50,
  p99: ({ latencyMs }) => latencyMs.p99,
  failed: ({ errors }) => errors,
  'a month': ({ cost }) => cost,
};

/** The same per component. A lesson puts the component's title first: `Posts: busy`. */
const ofPart: Readonly<Record<string, (result: PartResult) => number | undefined>> = {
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
export function readOut(design: Design, measured: Measured, name: string): number | undefined {
  const [title = '', value] = name.split(': ');
  if (value === undefined) return ofAll[title]?.(measured);
  const part = Object.keys(design.parts).find((id) => nameOf(design, id) === title);
  const result = measured.parts[part ?? ''];
  return result && ofPart[value]?.(result);
}

/** All metric names, for error messages. */
export const readOuts: readonly string[] = [
  ...Object.keys(ofAll),
  ...Object.keys(ofPart).map((name) => `<part>: ${name}`),
];
