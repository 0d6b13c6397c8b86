import { useEffect, useState } from 'preact/hooks';
import type { Workspace } from '../state/workspace.ts';
import { snapshotReasons, type Snapshot } from '../../storage/records.ts';
import { comparedFiles } from '../verdict/compared.ts';
import { moment } from '../verdict/words.ts';
import { ComparedFiles } from './compared-files.tsx';

type Found = readonly Snapshot[] | Error | undefined;

/** The copies that were kept of this kata, newest first. They are read when the dialog opens. */
export function History({ workspace, onDone }: { workspace: Workspace; onDone: () => void }) {
  const [found, setFound] = useState<Found>();
  useEffect(() => {
    void workspace.copies.list().then(setFound, (error: unknown) => setFound(error as Error));
  }, [workspace]);
  const restore = (snapshot: Snapshot) => {
    onDone();
    void workspace.copies.restore(snapshot);
  };
  return <Copies found={found} workspace={workspace} onRestore={restore} />;
}

interface CopiesProps {
  found: Found;
  workspace: Workspace;
  onRestore: (snapshot: Snapshot) => void;
}

function Copies({ found, workspace, onRestore }: CopiesProps) {
  if (found instanceof Error) return <p class="trouble">The history could not be read: {found.message}</p>;
  if (!found) return null;
  if (found.length === 0)
    return (
      <p>
        Nothing here yet. A copy of your code is saved each time you submit, and before anything replaces it.
      </p>
    );
  return (
    <ol class="copies">
      {found.map((snapshot) => (
        <li key={snapshot.id}>
          <Copy snapshot={snapshot} workspace={workspace} />
          <button type="button" class="button" onClick={() => onRestore(snapshot)}>
            Restore
          </button>
        </li>
      ))}
    </ol>
  );
}

/** One copy; opened, it shows how the code on the page differs from it. */
function Copy({
  snapshot: { id, at, reason, files, passed },
  workspace,
}: {
  snapshot: Snapshot;
  workspace: Workspace;
}) {
  const [isOpen, setOpen] = useState(false);
  const { kata, text } = workspace;
  const differing = isOpen ? comparedFiles(files, text.session.value.files) : [];
  return (
    <details onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>
        <time dateTime={new Date(at).toISOString()}>{moment(at)}</time>{' '}
        <span class="soft">
          {snapshotReasons[reason]}
          {passed &&
            `, ${kata.stages.filter((stage) => passed.includes(stage.id)).length} of ${kata.stages.length} stages passed`}
        </span>
      </summary>
      {isOpen &&
        (differing.length === 0 ? (
          <p class="soft">This is the code that you have now.</p>
        ) : (
          <ComparedFiles id={`copy-${id}`} files={differing} names={{ before: 'then', after: 'now' }} />
        ))}
    </details>
  );
}
