import type { Design } from './design.ts';
import { simulate, type Options } from '../engine/simulate.ts';
import { ratePerSecond } from './length.ts';
import type { Limit, Result } from './result.ts';
import { inPercent, inTime, nameOf } from './words.ts';

/** Five bisections of a factor of two locate the limit to about 2 %. */
const halvings = 5;
/** A design that fails below this load is taken to fail at every load. */
const lowest = 1e-3;

/**
 * Finds the highest load that meets the objective, up to `highest` (default: ×1,000,000), in about eight runs.
 * Retries can collapse a design at a load that it would sustain without them, so the result is an upper bound.
 */
export function findLimit(design: Design, options: Options & { highest?: number } = {}): Limit {
  const { highest = 1_000_000, ...rest } = options;
  const runAt = (load: number): Result => simulate(design, { ...rest, load });
  const quiet = quietRun(runAt, Math.min(rest.load ?? 1, highest));
  if (throwerIn(quiet)) return { ...none, gives: whoGives(design, quiet), held: quiet, broke: quiet };
  // Work per request does not depend on the load, so the most loaded component gives an upper bound.
  const fullest = Math.max(...Object.values(quiet.parts).map(({ asked }) => asked));
  let broke = runAt(Math.min(highest, quiet.load / fullest));
  let held = quiet;
  while (broke.met) {
    held = broke;
    if (held.load === highest) return { load: highest, perSecond: ratePerSecond(design, highest), held };
    broke = runAt(Math.min(highest, held.load * 1.2)); // a short run can survive overload
  }
  if (held === quiet) held = runAt(broke.load / 2);
  while (!held.met && held.load > lowest) {
    broke = held;
    held = runAt(held.load / 2);
  }
  const gives = whoGives(design, broke);
  if (!held.met) return { ...none, gives, held, broke };
  for (let i = 0; i < halvings; i += 1) {
    const result = runAt((held.load + broke.load) / 2);
    if (result.met) held = result;
    else broke = result;
  }
  const perSecond = ratePerSecond(design, held.load);
  return { load: held.load, perSecond, gives: whoGives(design, broke), held, broke };
}

/** The utilisation at which a component counts as saturated. */
export const full = 0.97;

const none = { load: 0, perSecond: 0 };

/** A run with hardly any retries, or else one at the minimum load. */
function quietRun(runAt: (load: number) => Result, load: number): Result {
  const result = runAt(load);
  const fullest = Math.max(...Object.values(result.parts).map(({ asked }) => asked));
  const isQuiet = fullest < 0.8 && result.errors < 0.1;
  if (isQuiet || load < lowest || throwerIn(result)) return result;
  return quietRun(runAt, load / Math.max(2, fullest * 2));
}

/** The ID of the component in which the learner's code threw. */
const throwerIn = ({ parts }: Pick<Result, 'parts'>): string | undefined =>
  Object.keys(parts).find((id) => parts[id]?.threw !== undefined);

/**
 * Blames the saturated component, not those that wait for it. If none is saturated, blames the one with the most
 * failures or the longest wait.
 */
export function whoGives(design: Design, { parts, failures }: Result): NonNullable<Limit['gives']> {
  const thrower = throwerIn({ parts });
  if (thrower !== undefined) {
    return {
      part: thrower,
      how: `${nameOf(design, thrower)}: your code threw ${String(parts[thrower]?.threw)}`,
    };
  }
  const by = (value: (id: string) => number): string =>
    Object.keys(parts).reduce((most, id) => (value(id) > value(most) ? id : most));
  const busiest = by((id) => parts[id]?.busiest ?? 0);
  const busy = parts[busiest]?.busiest ?? 0;
  const [failure] = failures;
  if (failure && failure.share > design.objective.errors && busy < full) {
    const name = nameOf(design, failure.part);
    const how =
      (parts[failure.part]?.connections ?? 0) > full
        ? `${name} can hold no more connections.`
        : `${inPercent(failure.share)} of the requests fail at ${name}.`;
    return { part: failure.part, how };
  }
  if (busy > 0.8) {
    const name = nameOf(design, busiest);
    const average = parts[busiest]?.busy ?? 0;
    const how =
      average < busy * 0.7
        ? `One machine of ${name} has ${inPercent(busy)} of its cores at work; on average, they have ${inPercent(average)}.`
        : `${name} has ${inPercent(busy)} of its cores at work.`;
    return { part: busiest, how };
  }
  const fullest = by((id) => parts[id]?.askedMost ?? 0);
  const asked = parts[fullest]?.askedMost ?? 0;
  if (asked > 1) {
    return {
      part: fullest,
      how: `${nameOf(design, fullest)} gets ${inPercent(asked)} of the work that it can do.`,
    };
  }
  const slowest = by((id) => parts[id]?.waitMs.p99 ?? 0);
  return {
    part: slowest,
    how: `${nameOf(design, slowest)} lets them wait up to ${inTime(parts[slowest]?.waitMs.p99 ?? 0)}.`,
  };
}
