/** Plays a learner's actions from the start. Runs are deterministic, so nothing has to outlive the sandbox's job. */
import type { Code } from '../handler-run.ts';
import type { EndlessLoop, ActionOutcome, ConsoleReplay, ReplayConfig } from './actions.ts';
import { LoopGuard } from './loop-guard.ts';
import { ManualSystem } from './manual-system.ts';

/** Yields the index of each action before it starts. An endless loop ends the replay, so that the page leaves that action out. */
export async function* replayActions(
  config: ReplayConfig,
  unguarded: Code,
): AsyncGenerator<number, ConsoleReplay | EndlessLoop> {
  const guard = new LoopGuard();
  const code = guard.watch(unguarded);
  const outcomes: ActionOutcome[] = [];
  let system = new ManualSystem(config, code);
  for (const [index, action] of config.actions.entries()) {
    yield index;
    const outcome = await system.perform(action);
    if (guard.stopped) return describeLoop(guard.stopped, outcome);
    outcomes.push(outcome);
    if (!outcome.problem) continue;
    // A mistake ends a run, so a new one is brought to the state before it.
    system = new ManualSystem(config, code);
    const sound = config.actions.slice(0, index).filter((_, at) => !outcomes[at]?.problem);
    for (const earlier of sound) await system.perform(earlier);
  }
  return { outcomes, listings: system.listContents(), clockMs: system.clockMs };
}

/** The outcome's problem names the handler too, unless that has caught the guard's error. */
function describeLoop({ failure, line }: EndlessLoop, { problem, story }: ActionOutcome): EndlessLoop {
  const isAboutLoop = problem?.line === line && problem.text.endsWith(failure);
  if (!isAboutLoop) return { failure: `See line ${line}. ${failure}`, line };
  const attempts = story?.requests.flatMap((request) => request.attempts ?? []) ?? [];
  const [attempt, another] = attempts.filter(({ isComplete }) => !isComplete);
  const target = attempt && !another ? { attempt, isEndless: true } : undefined;
  return { failure: problem.text, line, target };
}
