import { useMemo } from 'preact/hooks';
import { jsonItem } from '../../../../browser/storage/stored-item.ts';
import { persistedSignal } from '../../../ui/persisted-signal.ts';
import type { Workspace } from '../../state/workspace.ts';

const isText = (value: unknown): value is string => typeof value === 'string';

/** Asks for a name, and downloads the learner's code as a file for their instructor. */
export function HandIn({ workspace, onDone }: { workspace: Workspace; onDone: () => void }) {
  const name = useMemo(() => persistedSignal(jsonItem('name'), '', isText), []);
  const submit = (event: Event) => {
    event.preventDefault();
    void workspace.exportActions.handIn(name.value);
    onDone();
  };
  return (
    <form class="hand-in" onSubmit={submit}>
      <p>
        This downloads your code for this kata as a file. Nothing is uploaded: send the file to your
        instructor, who runs the hidden tests on it again.
      </p>
      <label for="hand-in-name">Your name or student number</label>
      <input
        id="hand-in-name"
        autocomplete="name"
        required
        pattern=".*\S.*"
        maxLength={100}
        value={name.value}
        onInput={({ currentTarget }) => (name.value = currentTarget.value)}
      />
      <p class="dialog-actions">
        <button type="submit" class="button button-main">
          Download the file
        </button>
        <button type="button" class="button" onClick={onDone}>
          Cancel
        </button>
      </p>
    </form>
  );
}
