import { useMemo, useState } from 'preact/hooks';
import { loadWithRetry } from '../../client/loading/load-with-retry.ts';
import { useScene } from '../../figures/live/use-scene.ts';
import { Button } from '../../figures/parts/button.tsx';
import type { Design } from '../model/design.ts';
import type { Limit } from '../model/result.ts';
import { inWorker, loadWorker, notLoaded } from './in-worker.ts';
import { highestLoad } from './knobs.ts';
import type { Search } from './run-worker.ts';
import { limitOf } from './verdict.ts';

/** The limit of a design that nobody has measured. It takes some ten runs, so it is searched when the reader asks. */
export function LimitSearch({ design }: { design: Design }) {
  const [asked, ask] = useState<Design>();
  return (
    <div class="lab-add needs-script">
      <Button onPress={() => ask(design)}>Find the limit</Button>
      <p role="status">{asked === design && <Found design={design} />}</p>
    </div>
  );
}

function Found({ design }: { design: Design }) {
  const [loadError, setLoadError] = useState<string>();
  const source = useMemo(() => {
    const worker = inWorker<Search, Limit>('The search takes too long here: use the slider.');
    const ask: typeof worker.ask = async (search, signal) => {
      if (!(await loadWithRetry('The simulation', loadWorker, setLoadError, signal))) return notLoaded;
      setLoadError(undefined);
      return worker.ask(search, signal);
    };
    return { ask };
  }, []);
  const { trace, failure } = useScene(source, { design, highest: highestLoad });
  if (!trace) return <>{loadError ?? failure?.message ?? 'Searching…'}</>;
  return (
    <>
      {limitOf(design, { load: Number(trace.load.toPrecision(2)), part: trace.gives?.part })} That is with our
      parts, if all goes well.
    </>
  );
}
