/** Builds the run of a scenario or of a history. Runs are deterministic, so building one again repeats it exactly. */
import type { RunConfig } from '../engine/measure.ts';
import type { RecordedHistory } from '../model/handler-findings.ts';
import type { Action } from './console/actions.ts';
import { ManualSystem } from './console/manual-system.ts';
import { HandlerRun, type Code } from './handler-run.ts';
import { Injector } from './search/injector.ts';
import { maxSearchSlices } from './search/search.ts';
import { copy } from './values.ts';
import { WorkMeter } from './work-meter.ts';
import type { FaultKind } from './workload.ts';

export const maxScenarioSlices = 100;

/** One run, as plain JSON. A search or a survey consists of many runs, so it needs `history`. */
export interface RunRecipe extends RunConfig {
  history?: RecordedHistory | undefined;
  /** Set in _Try_, whose run is that of a `ManualSystem`. */
  actions?: readonly Action[];
}

/** Decides the fault of an injector's latest call. */
export type FaultChooser = (injector: Injector) => FaultKind | undefined;

export interface PreparedRun {
  run: HandlerRun;
  /** Only a history has one. */
  injector?: Injector;
}

/** Stories have no arrivals to draw keys for, and each history would allocate arrays with an entry for every key. */
export function withOneKey(config: RunConfig): RunConfig {
  const design = copy(config.design);
  for (const component of Object.values(design.parts)) {
    if (component.kind !== 'clients') continue;
    for (const source of [component, ...Object.values(component.operations ?? {})]) source.keys = 1;
  }
  return { ...config, design };
}

/** `chooseFault` replaces the faults of the history. */
export function prepareRun(recipe: RunRecipe, code: Code, chooseFault?: FaultChooser): PreparedRun {
  const { history, program } = recipe;
  if (!program?.explore) return { run: new HandlerRun(recipe, code, new WorkMeter(maxScenarioSlices)) };
  if (!history) throw new Error('A run of a search needs its history.');
  const { story, faults } = history;
  const recorded = new Map(faults.map(({ call, fault }) => [call, fault]));
  const plan = chooseFault ? { get: () => chooseFault(injector) } : recorded;
  const injector: Injector = new Injector(plan, program.explore.pauseMs, history);
  const run = new HandlerRun(withOneKey(recipe), code, new WorkMeter(maxSearchSlices), { story, injector });
  return { run, injector };
}

/** Plays a run again, also one of _Try_. */
export async function* repeatRun(recipe: RunRecipe, code: Code): AsyncGenerator<number, void> {
  if (!recipe.actions) return yield* prepareRun(recipe, code).run.play();
  const system = new ManualSystem(recipe, code);
  for (const action of recipe.actions) await system.perform(action);
}
