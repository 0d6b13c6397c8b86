import { useMemo, useState } from 'preact/hooks';
import { useScene } from '../../figures/live/use-scene.ts';
import { Button } from '../../figures/parts/button.tsx';
import type { Design } from '../model/design.ts';
import type { Limit } from '../model/result.ts';
import { inWorker, loadWorker } from './in-worker.ts';
import { highestLoad } from './knobs.ts';
import type { Search } from './run-worker.ts';
import { usePatience } from './use-patience.ts';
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
  const { trouble, waitFor } = usePatience();
  const source = useMemo(() => {
    const worker = inWorker<Search, Limit>('The search takes too long here: use the slider.');
    const ask: typeof worker.ask = (search, signal) =>
      waitFor(loadWorker, signal).then(() => worker.ask(search, signal));
    return { ask };
  }, []);
  const { trace, failure } = useScene(source, { design, highest: highestLoad });
  if (!trace) return <>{trouble ?? failure?.message ?? 'Searching…'}</>;
  return (
    <>
      {limitOf(design, { load: Number(trace.load.toPrecision(2)), part: trace.gives?.part })} That is with our
      parts, if all goes well.
    </>
  );
}
