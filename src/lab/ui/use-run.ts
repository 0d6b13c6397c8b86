import { useMemo, useRef, useState } from 'preact/hooks';
import { loadWithRetry } from '../../client/loading/load-with-retry.ts';
import { useScene } from '../../figures/live/use-scene.ts';
import { bill } from '../model/prices.ts';
import { playAndBlame } from './blame.ts';
import type { ChangedPrice } from './knobs.ts';
import { inSandbox, loadSandbox } from './in-sandbox.ts';
import { inWorker, loadWorker, notLoaded } from './in-worker.ts';
import { keyOf, remembered } from './remembered.ts';
import type { Measured, Run } from '../model/play.ts';
import type { Own } from './use-own.ts';

export interface Answered {
  /** For the present run or, while that is `busy` or has failed, the one before it. */
  measured: Measured;
  busy: boolean;
  /** Why nothing could be measured. */
  failure: string | undefined;
}

interface Wanted extends Omit<Run, 'own'> {
  own: Own;
  prices: readonly ChangedPrice[];
}

/** Measures a run whenever it changes: beside the learner's code if that does a part, else in the house's Worker. */
export function useRun({ own, prices, ...rest }: Wanted, first: Measured): Answered {
  const run: Run = { ...rest, own: own.running.map(({ slug, title, gives }) => ({ slug, title, gives })) };
  const key = keyOf(run);
  const begin = useMemo(() => ({ to: key, measured: first }), []);
  const files = useRef({});
  files.current = Object.assign({}, ...own.offered.map((kata) => kata.files)) as object;
  const [loadError, setLoadError] = useState<string>();
  const source = useMemo(() => {
    const worker = inWorker<Run, Measured>('This takes too long to simulate here: lower the load.');
    const ask: typeof worker.ask = async (next, signal) => {
      const load = next.own?.length ? loadSandbox : loadWorker;
      if (!(await loadWithRetry<unknown>('The simulation', load, setLoadError, signal))) return notLoaded;
      setLoadError(undefined);
      return next.own?.length
        ? playAndBlame(next, (each) => inSandbox(each, files.current, signal))
        : worker.ask(next, signal);
    };
    return remembered({ ask }, begin);
  }, []);
  const { trace = begin, failure, busy } = useScene(source, run, begin);
  const measured = useMemo(
    () => ({ ...trace.measured, ...bill(run.design, trace.measured.parts, Object.fromEntries(prices)) }),
    [trace, prices],
  );
  return {
    measured,
    busy: !loadError && (busy || (trace.to !== key && !failure)),
    failure: loadError ?? failure?.message,
  };
}
