import { useEffect, useState } from 'preact/hooks';
import type { TestReport } from '../../../../domain/report.ts';
import type { CopiedTest, NoCopy } from '../../../../grading/core/copy-as-test.ts';
import type { Workspace } from '../../state/workspace.ts';
import { shownCopy } from '../dialogs/copy-test-view.tsx';
import { openDialog } from '../dialogs/dialogs.tsx';

interface CopyTestProps {
  workspace: Workspace;
  /** A hidden test that failed. */
  test: TestReport;
}

/** Only an attempt shows whether a failure can be copied, so the button appears once a copy has been made. */
export function CopyTestButton(props: CopyTestProps) {
  // An attempt would slow down the run that is being timed. A copy is written in TypeScript.
  return props.workspace.verdicts.grading.value || props.workspace.python ? null : <Attempt {...props} />;
}

function Attempt({ workspace, test }: CopyTestProps) {
  const [copied, setCopied] = useState<CopiedTest | NoCopy>();
  useEffect(() => {
    const controller = new AbortController();
    setCopied(undefined);
    workspace.testCopier
      .copy(test, controller.signal)
      .then((copy) => controller.signal.aborted || setCopied(copy))
      // The learner has not asked for anything yet. Opening the failure again retries.
      .catch(() => undefined);
    return () => controller.abort();
    // Reading the results again creates new objects, but only another run changes the duration.
  }, [workspace, test.id, test.durationMs]);
  if (copied?.kind === 'none') return <span class="soft no-copy">No copy as test: {copied.reason}.</span>;
  const open = (): void => {
    shownCopy.value = copied;
    openDialog('copy-test');
  };
  return copied ? (
    <button type="button" class="link" onClick={open}>
      Copy as test
    </button>
  ) : null;
}
