import { leaveEditorHint } from '../../editor/tab-focus.ts';
import type { Workspace } from '../state/workspace.ts';
import { evictsStorageAfterAWeek } from '../../storage/persistence.ts';
import { dialogs, openDialog } from './dialogs/dialogs.tsx';
import { formatProblemCount } from './dialogs/problems.tsx';
import { RuntimeChooser } from './runtime-chooser.tsx';
import { WorkMenu } from './work-menu.tsx';

/** The bar below the editor. */
export function StatusBar({ workspace }: { workspace: Workspace }) {
  return (
    <div class="bar status-bar">
      <span class="soft leave-hint">{leaveEditorHint}</span>
      <SaveState workspace={workspace} />
      <RuntimeChooser workspace={workspace} />
      {workspace.problems.value.length > 0 && (
        <button type="button" class="link" onClick={() => openDialog(dialogs.problems)}>
          {formatProblemCount(workspace.problems.value)}
        </button>
      )}
      {hasHiddenResults(workspace) && (
        <button type="button" class="link" onClick={() => (workspace.layout.resultsOpen.value = true)}>
          Show the results
        </button>
      )}
      <WorkMenu workspace={workspace} />
    </div>
  );
}

const hasHiddenResults = ({ layout, verdicts: { results } }: Workspace): boolean =>
  !layout.narrow.value && !layout.resultsOpen.value && Boolean(results.value.run ?? results.value.submit);

function SaveState({ workspace: { derived, exportActions } }: { workspace: Workspace }) {
  const state = derived.saveState.value;
  return (
    <>
      <span class="soft save-state">{state}</span>
      {state !== '' && evictsStorageAfterAWeek() && (
        <span class="soft">
          Safari deletes it after 7 days without a visit.{' '}
          <button type="button" class="link" onClick={() => void exportActions.exportAll()}>
            Export
          </button>
        </span>
      )}
    </>
  );
}
