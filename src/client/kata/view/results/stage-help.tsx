import { useEffect, useRef, useState } from 'preact/hooks';
import type { TestReport } from '../../../../domain/report.ts';
import type { Workspace } from '../../state/workspace.ts';
import { sectionOf, showInBrief } from '../../page/current-stage.ts';
import { hintsFor, hintsOf } from '../../page/hints.ts';
import { openDialog } from '../dialogs/dialogs.tsx';

interface StageHelpProps {
  workspace: Workspace;
  stage: string;
  test: TestReport | undefined;
}

/**
 * Reveals hints one at a time beside a failure: those written for the test, then the stage's ladder, and then links to
 * the solution. The ladder is about the core, so an edge test does not get it.
 */
export function StageHelp({ workspace: { layout, solution }, stage, test }: StageHelpProps) {
  const [revealed, setRevealed] = useState(0);
  const fitting = test ? hintsFor(document, test) : [];
  const hints = [...fitting, ...(test?.edge ? [] : hintsOf(document, stage))];
  const next = hints[revealed];
  const show = (hint: HTMLDetailsElement) => {
    // Opening the hint in the brief is what records it.
    hint.open = true;
    setRevealed(revealed + 1);
  };
  const firstLabel = fitting.length > 0 ? 'Show a hint for this test' : 'Show a hint';
  return (
    <div class="stage-help">
      {hints.slice(0, revealed).map((hint, index) => (
        <HintText key={index} hint={hint} />
      ))}
      <p class="stage-help-actions">
        {next ? (
          <button type="button" class="link" onClick={() => show(next)}>
            {revealed === 0 ? firstLabel : 'Show the next hint'}
          </button>
        ) : (
          solution && (
            <button type="button" class="link" onClick={() => openDialog('solution')}>
              See our solution
            </button>
          )
        )}
        {!test?.edge && (
          <button type="button" class="link" onClick={() => showInBrief(layout, sectionOf(stage))}>
            Read this stage’s brief
          </button>
        )}
      </p>
    </div>
  );
}

/** A copy of a hint in the brief, without its summary. */
function HintText({ hint }: { hint: HTMLDetailsElement }) {
  const container = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const [, ...content] = hint.children;
    container.current?.replaceChildren(...content.map((part) => part.cloneNode(true)));
    container.current?.parentElement?.scrollIntoView({ block: 'nearest' });
  }, [hint]);
  return <div class="prose hint-text" role="status" ref={container} />;
}
