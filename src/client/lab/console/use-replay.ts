import { useEffect, useMemo, useState } from 'preact/hooks';
import { loadWithRetry } from '../../../browser/loading/load-with-retry.ts';
import type { RunConfig } from '../../../lab/engine/measure.ts';
import type { Action, Outcome, Replay } from '../../../lab/handlers/console/actions.ts';
import { loadSandbox } from '../handlers/run-handlers.ts';

/** An action in the learner's list. */
export type Entry = Action & { id: number };

interface ReplayState {
  /** The design and the entries that this is the answer to. */
  key?: string;
  /** By the ID of the entry. */
  outcomes: ReadonlyMap<number, Outcome>;
  end?: Replay;
  /** Why nothing could run. The rest is then from the replay before. */
  problem?: Outcome['problem'];
}

/** Replays the entries whenever they or the design change. Without `run`, it keeps the last result. */
export function useReplay(
  run: RunConfig | undefined,
  entries: readonly Entry[],
  isActive: boolean,
): ReplayState & { isBusy: boolean } {
  const designKey = useMemo(() => JSON.stringify(run ?? null), [run]);
  const key = designKey + JSON.stringify(entries);
  const [state, setState] = useState<ReplayState>({ outcomes: new Map() });
  // An endless loop takes seconds to detect, so its entry is left out until the design changes.
  const fatal = useMemo(() => new Map<Entry, Outcome>(), [designKey]);

  useEffect(() => {
    if (!run || !isActive || key === state.key) return undefined;
    const controller = new AbortController();
    const { signal } = controller;
    const onError = (text: string): void => setState((last) => ({ ...last, problem: { text } }));
    const replay = async (): Promise<void> => {
      const sandbox = await loadWithRetry('The simulation', loadSandbox, onError, signal);
      if (!sandbox) return;
      const actions = entries.filter((entry) => !fatal.has(entry));
      const end = await sandbox.replayInSandbox(
        sandbox.engine,
        { ...run, actions },
        sandbox.workerRuntime(),
        signal,
      );
      if (signal.aborted) return;
      if (!('failure' in end)) {
        const outcomeOf = (entry: Entry): Outcome =>
          fatal.get(entry) ?? (end.outcomes[actions.indexOf(entry)] as Outcome);
        return setState({
          key,
          end,
          outcomes: new Map(entries.map((entry) => [entry.id, outcomeOf(entry)])),
        });
      }
      const problem = { text: end.failure, line: end.line };
      const culprit = end.isFault ? undefined : actions[end.action ?? -1];
      if (!culprit) return setState((last) => ({ ...last, key, problem }));
      const outcome: Outcome = { problem, faults: [], notes: [] };
      fatal.set(culprit, outcome);
      setState((last) => ({ end: last.end, outcomes: new Map(last.outcomes).set(culprit.id, outcome) }));
      await replay();
    };
    void replay();
    return () => controller.abort();
  }, [key, isActive]);

  return { ...state, isBusy: run !== undefined && key !== state.key };
}
