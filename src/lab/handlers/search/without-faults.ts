/** Plays each story of a workload without faults, and keeps the smallest failure of each invariant. */
import type { Measurement, RunConfig } from '../../engine/measure.ts';
import type { Code, HandlerRun } from '../handler-run.ts';
import { WorkMeter } from '../work-meter.ts';
import { historyOf, withoutFaults, type Candidate } from './candidates.ts';
import { maxSearchSlices, prepareHistory, workPerHistory } from './search.ts';

interface Failure {
  candidate: Candidate;
  run: HandlerRun;
  /** How many requests the clients had sent by then. */
  size: number;
}

/** Yields the share of the stories that is done. The findings are in the result's `storyFailures`. */
export async function* playWithoutFaults(config: RunConfig, code: Code): AsyncGenerator<number, Measurement> {
  const meter = new WorkMeter(maxSearchSlices);
  const unplayed = prepareHistory(config, code, meter, withoutFaults('')).run;
  const titles = Object.keys(unplayed.stories);
  const candidates = titles.map((story) => withoutFaults(story));
  const smallest = new Map<string, Failure>();
  const storyStages: Measurement['storyStages'] = [];

  // The loop also visits the other orders of races, which it adds.
  for (const [index, candidate] of candidates.entries()) {
    const { story, order } = candidate;
    const { run, injector } = prepareHistory(config, code, meter, candidate);
    meter.work += workPerHistory;
    for await (const _ of run.play()) yield Math.min(1, index / titles.length);
    if (meter.isExhausted) break;
    if (order === 'written')
      storyStages.push({ story, stage: unplayed.stories[story]?.stage, neededStages: run.neededStages });
    if (order === 'written' && run.allowsAnyOrder && !run.hasFailed)
      candidates.push(...[...injector.otherOrders].map((other) => withoutFaults(story, other)));
    const [invariant] = run.breaches.keys();
    if (invariant === undefined || run.hasScriptedFault) continue;
    const size = run.journal.trails.filter(({ isJob }) => !isJob).length;
    // A small failure that counts only in a later stage must not hide a larger one that counts now.
    const kind = [invariant, ...run.neededStages].join(' ');
    if (size < (smallest.get(kind)?.size ?? Infinity)) smallest.set(kind, { candidate, run, size });
  }

  const summary = { stories: titles.length, histories: candidates.length, skipped: 0 };
  const storyFailures = [...smallest.values()]
    .sort((a, b) => a.size - b.size)
    .map(({ candidate, run }) => ({
      ...run.searchResult({ ...summary, failedIn: candidate.story, history: historyOf(candidate) }),
      neededStages: run.neededStages,
    }));
  return { ...unplayed.searchResult(summary), storyFailures, storyStages };
}
