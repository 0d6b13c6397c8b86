/** Runs each story of a workload without faults, and then with every fault at every call, until one breaks an invariant. */
import type { Measurement, RunConfig } from '../../engine/measure.ts';
import { HandlerRun, type Code } from '../handler-run.ts';
import { WorkMeter } from '../work-meter.ts';
import {
  compareCandidates,
  historyOf,
  isShorter,
  siteOf,
  withFirstFault,
  withHeldResponse,
  withoutFaults,
  withOvertakenRetry,
  withSecondFault,
  withShorterPause,
  type Candidate,
} from './candidates.ts';
import { faultKinds } from './faults.ts';
import { Injector } from './injector.ts';

/**
 * The slices of work for the histories with no, one and two faults. Each round has its own, so that a story with a lot of
 * data takes nothing from the faults of the others.
 */
const roundBudgets = [Infinity, 200, 75];
export const maxSearchSlices = 500;

/** No history with a fault starts after this many slices, so that the last one can finish. */
const lastStartSlice = maxSearchSlices - 50;

/** Building a deployment takes about as long as this many events. */
export const workPerHistory = 100;

/** The run of one history, in a scenario with `explore`. All histories of a search share `meter`. */
export function prepareHistory(
  config: RunConfig,
  code: Code,
  meter: WorkMeter,
  candidate: Candidate,
): { run: HandlerRun; injector: Injector } {
  const injector = new Injector(candidate.plan, config.program?.explore?.pauseMs ?? 0, candidate);
  const run = new HandlerRun(config, code, meter, { story: candidate.story, injector });
  return { run, injector };
}

/** Yields the share of the search that is done. */
export async function* search(config: RunConfig, code: Code): AsyncGenerator<number, Measurement> {
  const meter = new WorkMeter(maxSearchSlices);
  let shown = prepareHistory(config, code, meter, withoutFaults('')).run;
  const { stories } = shown;
  const titles = Object.keys(stories);
  if (titles.length === 0) throw new Error('A scenario with `explore` needs `stories` in `workload.ts`.');
  /** By order and story. */
  const knownSites = new Map<string, Set<string>>();
  /** By the number of faults: the slice in which that round began. */
  const roundStarts: number[] = [];
  let pending = titles.map((story) => withoutFaults(story));
  let failed: Candidate | undefined;
  let histories = 0;
  /** How many histories were left out because their round had used its budget. */
  let overBudget = 0;
  let progress = 0;

  for (let candidate = pending[0]; candidate; candidate = pending[0]) {
    const { story, order, plan, holdsResponse } = candidate;
    const roundStart = (roundStarts[plan.size] ??= meter.slices);
    const budgetUsed = (meter.slices - roundStart) / (roundBudgets[plan.size] as number);
    if (plan.size > 0 && meter.slices >= lastStartSlice) break;
    pending.shift();
    if (budgetUsed >= 1) {
      overBudget += 1;
      continue;
    }
    const { run, injector } = prepareHistory(config, code, meter, candidate);
    const firstSlice = meter.slices;
    meter.work += workPerHistory;
    const done = plan.size > 0 ? histories / (histories + pending.length + 1) : 0;
    progress = Math.max(progress, done);
    for await (const _ of run.play()) yield progress;
    histories += 1;
    // These few histories come on top of the round's budget, so they take nothing from the other faults.
    if (holdsResponse) roundStarts[plan.size] = roundStart + meter.slices - firstSlice;
    if (!failed || run.hasFailed) shown = run;
    if (meter.isExhausted) break;
    if (run.hasFailed) {
      const current = candidate;
      failed = current;
      // Such a run needs the verdict, but not the shortest history.
      if (config.exact?.stopOnMiss) break;
      pending = pending.filter((other) => isShorter(other, current));
    } else {
      pending.unshift(...withShorterPause(candidate, injector.calls, injector.pauseMs));
    }
    if (failed || plan.size > 1 || order === 'simultaneous' || holdsResponse) continue;
    if (plan.size === 0 && order === 'written' && run.allowsAnyOrder)
      pending.unshift(...[...injector.otherOrders].map((other) => withoutFaults(story, other)));
    const sites = knownSites.get(`${order} ${story}`) ?? new Set();
    knownSites.set(`${order} ${story}`, sites);
    const { calls } = injector;
    const next =
      plan.size === 0 ? withFirstFault(candidate, calls) : withSecondFault(candidate, calls, sites);
    if (plan.size === 0) next.push(...withHeldResponse(candidate, calls));
    if (plan.size === 1 && run.allowsAnyOrder) next.push(...withOvertakenRetry(candidate, calls));
    for (const call of calls) sites.add(siteOf(call));
    const { faults = faultKinds } = stories[story] ?? {};
    const wanted = next.filter((each) => [...each.plan.values()].every((fault) => faults.includes(fault)));
    if (wanted.length > 0) pending = [...pending, ...wanted].sort(compareCandidates);
  }

  const skipped = failed ? 0 : overBudget + pending.length;
  const failure = failed && { failedIn: failed.story, history: historyOf(failed) };
  return shown.searchResult({ stories: titles.length, histories, skipped, ...failure });
}
