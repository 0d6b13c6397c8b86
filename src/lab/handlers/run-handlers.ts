/** Runs a design with handlers. That is the learner's code, so only the sandbox may call it (`src/grading/core/handler-run.ts`). */
import { maxDemandRuns } from '../engine/demand/explain-overload.ts';
import type { Measurement, RunConfig } from '../engine/measure.ts';
import { maxActions } from './console/actions.ts';
import { withDemand, type Provisional } from './demand.ts';
import { HandlerRun, type Code } from './handler-run.ts';
import { maxSearchSlices, search } from './search/search.ts';
import { survey } from './search/survey.ts';
import { copy } from './values.ts';
import { WorkMeter } from './work-meter.ts';

export { replayActions } from './console/replay.ts';

const maxScenarioSlices = 100;

/** How often a run yields at most. */
export const maxSlices = Math.max(maxScenarioSlices * (1 + maxDemandRuns), maxSearchSlices, maxActions);

/** Stories have no arrivals to draw keys for, and each history would allocate arrays with an entry for every key. */
function withOneKey(config: RunConfig): RunConfig {
  const design = copy(config.design);
  for (const component of Object.values(design.parts)) {
    if (component.kind !== 'clients') continue;
    for (const source of [component, ...Object.values(component.operations ?? {})]) source.keys = 1;
  }
  return { ...config, design };
}

/** Yields the share of the run that is done. */
export async function* runHandlers(
  config: RunConfig,
  code: Code,
): AsyncGenerator<number | Provisional, Measurement> {
  const { explore, surveyed } = config.program ?? {};
  if (explore && surveyed !== undefined)
    return yield* survey(withOneKey(config), code, explore.pauseMs, surveyed);
  if (explore) return yield* search(withOneKey(config), code, explore.pauseMs);
  const run = new HandlerRun(config, code, new WorkMeter(maxScenarioSlices));
  yield* run.play();
  return yield* withDemand(run.result(), config, code, maxScenarioSlices);
}
