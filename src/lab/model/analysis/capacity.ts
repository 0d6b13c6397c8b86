/** Whether a failed run may have lacked capacity, so that it is worth measuring its demand. */
import type { Blame, ObjectiveViolation } from '../findings.ts';
import type { FailureCause, IntervalResult, SimulationResult } from '../result.ts';
import { backlogRules, errorRules, latencyRules, periodRules, saturatedUtilisation } from './objective.ts';
import { highUtilisation } from './saturation.ts';

export type Result = SimulationResult & { gives?: Blame | undefined };

const requestRules = [...latencyRules, ...errorRules, ...periodRules];
const unrelatedFailures: readonly FailureCause[] = ['down', 'error', 'incomplete'];

export function mayLackCapacity(result: Result): boolean {
  const {
    gives,
    violations,
    failures: [main],
  } = result;
  const breaks = (rules: readonly ObjectiveViolation['rule'][]): boolean =>
    violations.some(({ rule }) => rules.includes(rule));
  if (breaks(['threw'])) return false;
  // Work that is late can break an invariant before it misses any objective.
  if (!gives)
    return breaks(['invariant']) && Object.keys(result.parts).some((id) => staysSaturated(result, id));
  if (breaks(backlogRules)) return true;
  const isBroken = main?.part === gives.part && unrelatedFailures.includes(main.cause);
  if (isBroken && !breaks(latencyRules)) return false;
  return breaks(requestRules) && wasSaturated(result, gives.part);
}

function staysSaturated({ moments }: Result, id: string): boolean {
  const saturated = moments.filter((interval) => usedIn(interval, id) >= saturatedUtilisation);
  return saturated.length > moments.length / 4;
}

const usedIn = ({ busiest, slots }: IntervalResult, id: string): number =>
  Math.max(busiest?.[id] ?? 0, slots?.[id] ?? 0);

function wasSaturated({ parts, moments }: Result, id: string): boolean {
  const { network = 0, lockQueue = 0, poolQueue = 0 } = parts[id] ?? {};
  const peaks = moments.map((interval) => usedIn(interval, id));
  return Math.max(network, ...peaks) >= highUtilisation || lockQueue + poolQueue > 1;
}

/** A result to show until its demand is known. An overload distorts what a run measures, so the blame may move. */
export function withoutBlame(result: Result): Result {
  const { explanation, handlers } = result;
  return {
    ...result,
    gives: undefined,
    explanation: { ...explanation, blame: undefined },
    handlers: handlers && { ...handlers, advice: undefined },
  };
}
