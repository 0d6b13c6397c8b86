import type { ComponentChildren } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { loadWithRetry } from '../../../browser/loading/load-with-retry.ts';
import { downloadFile } from '../../../browser/storage/export/download.ts';
import type { StorageProblem } from '../../../browser/storage/storage-problem.ts';
import { jsonItem } from '../../../browser/storage/stored-item.ts';
import { recordOf } from '../../../browser/autosave/session.ts';
import type { CodeState } from '../../../browser/autosave/code.ts';
import { countStages, formatChallengeMarks } from '../../../domain/course/challenge.ts';
import type { SavedDesign } from './use-saved-design.ts';

/** A line above the canvas. `actions` maps each button's label to what it does. */
export function Notice({
  children,
  actions = {},
}: {
  children: ComponentChildren;
  actions?: Record<string, () => void>;
}) {
  return (
    <p class="challenge-notice">
      <span>{children}</span>
      {Object.entries(actions).map(([label, run]) => (
        <button key={label} type="button" class="button" onClick={run}>
          {label}
        </button>
      ))}
    </p>
  );
}

const storageMessages: Record<StorageProblem, string> = {
  full: 'This browser’s storage is full. Your design will be saved automatically once there is space.',
  unresponsive:
    'This browser’s storage is not responding. Your design will be saved automatically once it does. Restarting the browser may help.',
  failed:
    'This browser is blocking storage for this site. Your design will be saved automatically once storage is available.',
  erased: 'This browser’s stored data was erased. Your design now exists only on this page.',
};

export function StorageNotices({ saved, onDownload }: { saved: SavedDesign; onDownload: () => void }) {
  const { code, storageProblem, unreadable, isChangedElsewhere } = saved;
  const dismiss = (): void => {
    isChangedElsewhere.value = false;
  };
  return (
    <>
      {code?.session.value.conflict && (
        <Notice
          actions={{
            'Keep this one': () => void code.autosave.resolve('mine'),
            'Use the other tab’s': () => void code.autosave.resolve('theirs'),
          }}
        >
          Another tab saved a different design. The one that you do not choose is kept with your earlier
          designs.
        </Notice>
      )}
      {isChangedElsewhere.value && (
        <Notice actions={{ Dismiss: dismiss }}>
          Another tab has changed this design. Undo brings back the version that this tab had.
        </Notice>
      )}
      {storageProblem && (
        <Notice actions={{ 'Download the design': onDownload }}>{storageMessages[storageProblem]}</Notice>
      )}
      {unreadable !== undefined && (
        <Notice actions={{ 'Download it': onDownload }}>
          Your saved design cannot be opened, so this is the starting design. {unreadable} Your design is
          kept.
        </Notice>
      )}
    </>
  );
}

/** The marks of a solved challenge, or else the stage that the learner has reached. */
export function Marks({ marks, stages }: { marks: readonly string[]; stages: number }) {
  const solved = formatChallengeMarks(marks);
  const passed = countStages(marks);
  if (!solved && stages <= 1) return null;
  return (
    <p class="challenge-marks">
      {solved || `stage ${String(passed + 1)} of ${String(stages)}`}
      {/* A stage may have been added since the learner solved the challenge. */}
      {solved && passed < stages && <span class="soft"> · stage {passed + 1} not passed yet</span>}
    </p>
  );
}

/** A mark is never taken away, so this says when it may not be true of the design on the canvas. */
export function MarkNotice({
  saved,
  version,
  state,
}: {
  saved: SavedDesign;
  version: number;
  state: string | undefined;
}) {
  const savedVersion = saved.code?.session.value.kataVersion ?? version;
  if (!saved.marks.includes('solved')) return null;
  if (state === 'failed' || state === 'rejected')
    return <Notice>You keep your mark from an earlier submission, but the last one did not pass.</Notice>;
  if (savedVersion === version) return null;
  return (
    <Notice>
      The rules have changed since you earned your mark. You keep it; submit to see whether your design still
      passes.
    </Notice>
  );
}

/** Asks for a name, and downloads the design as a file for the learner's instructor. */
export function HandIn({ code, onDone }: { code: CodeState; onDone: () => void }) {
  const field = useRef<HTMLInputElement>(null);
  const [error, setError] = useState<string>();
  const storedName = jsonItem<unknown>('name');
  const [name, setName] = useState(
    () => [storedName.read()].find((value) => typeof value === 'string') ?? '',
  );
  useEffect(() => field.current?.focus(), []);
  const handIn = async (): Promise<void> => {
    const load = () => import('../../../browser/storage/export/export-file.ts');
    const module = await loadWithRetry('The hand-in exporter', load, setError);
    if (!module) return;
    storedName.write(name);
    const now = new Date();
    const { file, text } = module.createHandInFile(recordOf(code.session.value, now.getTime()), name, now);
    downloadFile(text, now, file);
    onDone();
  };
  return (
    <form
      class="challenge-notice"
      aria-label="Hand in"
      onSubmit={(event) => {
        event.preventDefault();
        void handIn();
      }}
    >
      <span>
        {error ?? 'Nothing is uploaded: send the file to your instructor, who judges the design again.'}
      </span>
      <label>
        Your name or student number{' '}
        <input
          ref={field}
          type="text"
          autocomplete="name"
          required
          pattern=".*\S.*"
          maxLength={100}
          value={name}
          onInput={({ currentTarget }) => setName(currentTarget.value)}
        />
      </label>
      <button type="submit" class="button button-main">
        Download the file
      </button>
      <button type="button" class="button" onClick={onDone}>
        Cancel
      </button>
    </form>
  );
}
