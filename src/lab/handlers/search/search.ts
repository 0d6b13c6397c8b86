/** Runs each story of a workload without faults, and then with every fault at every call, until one breaks an invariant. */
import type { Measurement, RunConfig } from '../../engine/measure.ts';
import { HandlerRun, type Code } from '../handler-run.ts';
import { WorkMeter } from '../work-meter.ts';
import {
  compareCandidates,
  isShorter,
  siteOf,
  withFirstFault,
  withSecondFault,
  type Candidate,
} from './candidates.ts';
import { faultKinds } from './faults.ts';
import { Injector } from './injector.ts';

/** No history with a fault starts after this many slices of work. Those without one are all tried. */
const budgetSlices = 100;
export const maxSearchSlices = 200;

/** Building a deployment takes about as long as this many events. */
const workPerHistory = 100;

/** Yields the share of the search that is done. */
export async function* search(
  config: RunConfig,
  code: Code,
  pauseMs: number,
): AsyncGenerator<number, Measurement> {
  const meter = new WorkMeter(maxSearchSlices);
  const prepare = (story: string, injector: Injector): HandlerRun =>
    new HandlerRun(config, code, meter, { story, injector });
  let shown = prepare('', new Injector(new Map(), pauseMs));
  const { stories } = shown;
  const titles = Object.keys(stories);
  if (titles.length === 0) throw new Error('A scenario with `explore` needs `stories` in `workload.ts`.');
  const knownSites = new Map(titles.map((story) => [story, new Set<string>()]));
  let pending = titles.map((story): Candidate => ({ story, plan: new Map(), length: 0, repetition: 0 }));
  let failed: Candidate | undefined;
  let histories = 0;
  let progress = 0;

  for (let candidate = pending[0]; candidate; candidate = pending[0]) {
    const { story, plan } = candidate;
    if (plan.size > 0 && meter.slices >= budgetSlices) break;
    pending.shift();
    const injector = new Injector(plan, pauseMs);
    const run = prepare(story, injector);
    meter.work += workPerHistory;
    const done = plan.size > 0 ? histories / (histories + pending.length + 1) : 0;
    progress = Math.min(1, Math.max(progress, done, meter.slices / budgetSlices));
    for await (const _ of run.play()) yield progress;
    histories += 1;
    if (!failed || run.hasFailed) shown = run;
    if (meter.isExhausted) break;
    if (run.hasFailed) {
      const current = candidate;
      failed = current;
      pending = pending.filter((other) => isShorter(other, current));
    }
    if (failed || plan.size > 1) continue;
    const sites = knownSites.get(story) as Set<string>;
    const { calls } = injector;
    const next = plan.size === 0 ? withFirstFault(story, calls) : withSecondFault(candidate, calls, sites);
    for (const call of calls) sites.add(siteOf(call));
    const { faults = faultKinds } = stories[story] ?? {};
    const wanted = next.filter((each) => [...each.plan.values()].every((fault) => faults.includes(fault)));
    if (wanted.length > 0) pending = [...pending, ...wanted].sort(compareCandidates);
  }

  const skipped = failed ? 0 : pending.length;
  return shown.searchResult({ stories: titles.length, histories, skipped, failedIn: failed?.story });
}
