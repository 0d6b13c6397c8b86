/** Plays one story without faults, and then with each single fault, and keeps what happened each time. */
import type { Measurement, RunConfig } from '../../engine/measure.ts';
import type { FaultMove } from '../../model/handler-findings.ts';
import type { Code } from '../handler-run.ts';
import { WorkMeter } from '../work-meter.ts';
import type { FaultKind } from '../workload.ts';
import { historyOf, withFirstFault, withoutFaults, withoutIdleJobs } from './candidates.ts';
import { faultKinds } from './faults.ts';
import { maxSearchSlices, prepareHistory } from './search.ts';

/** Yields the share of the survey that is done. The result is that of the history without faults. */
export async function* survey(
  config: RunConfig,
  code: Code,
  story: string,
): AsyncGenerator<number, Measurement> {
  const meter = new WorkMeter(maxSearchSlices);
  const calm = prepareHistory(config, code, meter, withoutFaults(story));
  const written = calm.run.stories[story];
  if (!written) throw new Error(`\`workload.ts\` has no story “${story}”.`);
  for await (const _ of calm.run.play()) yield 0;
  const { calls } = calm.injector;
  const told = calm.run.tellHistory(story, withoutIdleJobs(calls));

  const { faults = faultKinds } = written;
  const candidates = withFirstFault(withoutFaults(story), calls);
  const moves: FaultMove[] = [];
  for (const candidate of candidates) {
    const [[call, fault]] = [...candidate.plan] as [[number, FaultKind]];
    // A step that goes to several shards is offered once.
    const isOffered = told.steps.some((step) => step.call === call);
    if (!isOffered || !faults.includes(fault)) continue;
    const { run, injector } = prepareHistory(config, code, meter, candidate);
    for await (const _ of run.play()) yield moves.length / candidates.length;
    const outcome = run.tellHistory(story, withoutIdleJobs(injector.calls));
    moves.push({ call, fault, broken: [...run.breaches.keys()], story: outcome });
  }

  const summary = { stories: 1, histories: moves.length + 1, skipped: 0 };
  const history = historyOf(withoutFaults(story));
  return calm.run.searchResult({ ...summary, history, survey: { story: told, moves } });
}
