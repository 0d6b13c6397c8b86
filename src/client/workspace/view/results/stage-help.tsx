import { useEffect, useRef, useState } from 'preact/hooks';
import { hintsOf } from '../../page/hints.ts';
import { dialogs, openDialog } from '../dialogs/dialogs.tsx';

/** Reveals a stage's hints one at a time beside its failure, then links to the solution. */
export function StageHelp({ stage }: { stage: string }) {
  const [hints] = useState(() => hintsOf(document, stage));
  const [revealed, setRevealed] = useState(0);
  const next = hints[revealed];
  const show = (hint: HTMLDetailsElement) => {
    // Opening the hint in the brief is what records it.
    hint.open = true;
    setRevealed(revealed + 1);
  };
  return (
    <div class="stage-help">
      {hints.slice(0, revealed).map((hint, index) => (
        <HintText key={index} hint={hint} />
      ))}
      {next ? (
        <button type="button" class="link" onClick={() => show(next)}>
          {revealed === 0 ? 'Show a hint' : 'Show the next hint'}
        </button>
      ) : (
        <button type="button" class="link" onClick={() => openDialog(dialogs.solution)}>
          See our solution
        </button>
      )}
    </div>
  );
}

/** A copy of a hint in the brief, without its summary. */
function HintText({ hint }: { hint: HTMLDetailsElement }) {
  const container = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const [, ...content] = hint.children;
    container.current?.replaceChildren(...content.map((part) => part.cloneNode(true)));
  }, [hint]);
  return <div class="prose hint-text" role="status" ref={container} />;
}
