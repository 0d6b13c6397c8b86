/** Plays a learner's actions from the start. Runs are deterministic, so nothing has to outlive the sandbox's job. */
import type { Code } from '../handler-run.ts';
import type { Outcome, Replay, ReplayConfig } from './actions.ts';
import { ManualSystem } from './manual-system.ts';

/** Yields the index of each action before it starts. */
export async function* replayActions(config: ReplayConfig, code: Code): AsyncGenerator<number, Replay> {
  const outcomes: Outcome[] = [];
  let system = new ManualSystem(config, code);
  for (const [index, action] of config.actions.entries()) {
    yield index;
    const outcome = await system.perform(action);
    outcomes.push(outcome);
    if (!outcome.problem) continue;
    // A mistake ends a run, so a new one is brought to the state before it.
    system = new ManualSystem(config, code);
    const sound = config.actions.slice(0, index).filter((_, at) => !outcomes[at]?.problem);
    for (const earlier of sound) await system.perform(earlier);
  }
  return { outcomes, listings: system.listContents(), clockMs: system.clockMs };
}
