import { useMemo, useRef, useState } from 'preact/hooks';
import { loadWithRetry } from '../../../client/loading/load-with-retry.ts';
import { useScene } from '../../../figures/live/use-scene.ts';
import { applyPrices } from '../../model/prices.ts';
import { runAndDiagnose } from './diagnose.ts';
import type { PriceOverride } from '../knobs.ts';
import { runInSandbox, loadSandbox } from './sandbox-runner.ts';
import { createWorkerRunner, loadWorker, notLoaded } from './worker-runner.ts';
import { keyOf, memoised } from '../remembered.ts';
import type { Measured, RunConfig } from '../../model/play.ts';
import type { LearnerKatas } from '../use-learner-katas.ts';

export interface RunState {
  /** For the present run or, while that is `busy` or has failed, the one before it. */
  measured: Measured;
  busy: boolean;
  /** Why nothing could be measured. */
  failure: string | undefined;
}

interface RunInput extends Omit<RunConfig, 'own'> {
  own: LearnerKatas;
  prices: readonly PriceOverride[];
}

/** Measures a run whenever it changes: beside the learner's code if that does a part, else in the house's Worker. */
export function useRun({ own, prices, ...rest }: RunInput, first: Measured): RunState {
  const run: RunConfig = {
    ...rest,
    own: own.running.map(({ slug, title, gives }) => ({ slug, title, gives })),
  };
  const key = keyOf(run);
  const initial = useMemo(() => ({ key, measured: first }), []);
  const files = useRef({});
  files.current = Object.assign({}, ...own.offered.map((kata) => kata.files)) as object;
  const [loadError, setLoadError] = useState<string>();
  const source = useMemo(() => {
    const worker = createWorkerRunner<RunConfig, Measured>(
      'This takes too long to simulate here: lower the load.',
    );
    const ask: typeof worker.ask = async (next, signal) => {
      const load = next.own?.length ? loadSandbox : loadWorker;
      if (!(await loadWithRetry<unknown>('The simulation', load, setLoadError, signal))) return notLoaded;
      setLoadError(undefined);
      return next.own?.length
        ? runAndDiagnose(next, (each) => runInSandbox(each, files.current, signal))
        : worker.ask(next, signal);
    };
    return memoised({ ask }, initial);
  }, []);
  const { trace = initial, failure, busy } = useScene(source, run, initial);
  const measured = useMemo(
    () => ({
      ...trace.measured,
      ...applyPrices(run.design, trace.measured.parts, Object.fromEntries(prices)),
    }),
    [trace, prices],
  );
  return {
    measured,
    busy: !loadError && (busy || (trace.key !== key && !failure)),
    failure: loadError ?? failure?.message,
  };
}
