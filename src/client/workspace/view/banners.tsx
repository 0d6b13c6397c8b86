import type { ComponentChildren } from 'preact';
import type { Workspace } from '../state/workspace.ts';
import type { Trouble } from '../../storage/storage-error.ts';
import { dialogs, openDialog } from './dialogs.tsx';

/** What the learner must know or decide, above the code. */
export function Banners({ workspace }: { workspace: Workspace }) {
  const { notices, derived } = workspace;
  const [conflict, trouble, newVersion] = [
    derived.conflict.value,
    derived.trouble.value,
    derived.newVersion.value,
  ];
  return (
    <div class="banners" role="status">
      {conflict && <Conflict workspace={workspace} />}
      {trouble && <TroubleBanner trouble={trouble} workspace={workspace} />}
      {newVersion && <NewVersion workspace={workspace} />}
      {notices.all.value.map((notice) => (
        <Banner key={notice.text} text={notice.text}>
          {notice.action && (
            <Choice
              label={notice.action.label}
              act={() => {
                notice.action?.run();
                notices.dismiss(notice);
              }}
            />
          )}
          <Choice label="Dismiss" act={() => notices.dismiss(notice)} />
        </Banner>
      ))}
    </div>
  );
}

const troubleTexts: Record<Trouble, string> = {
  full: 'This browser’s storage is full. Your latest work is saved by itself as soon as there is room.',
  failed:
    'This browser does not store data for this site now (is this a private window?). Your latest work is saved by itself once it does.',
  erased:
    'What this browser had stored was erased. Your code and its results are still on this page, and nowhere else.',
};

function TroubleBanner({ trouble, workspace }: { trouble: Trouble; workspace: Workspace }) {
  return (
    <Banner text={troubleTexts[trouble]}>
      {trouble === 'erased' ? (
        <Choice label="Save it again" act={() => void workspace.saveAgain()} />
      ) : (
        <Choice label="Export everything" act={() => void workspace.backupTransfer.exportAll()} />
      )}
    </Banner>
  );
}

function Conflict({ workspace: { text } }: { workspace: Workspace }) {
  return (
    <Banner text="There is another version of your code, from another tab. Which one do you want to keep? The other one goes into the history.">
      <Choice label="Keep this one" act={() => void text.autosave.resolve('mine')} />
      <Choice label="Take the other tab’s" act={() => void text.autosave.resolve('theirs')} />
    </Banner>
  );
}

function NewVersion({ workspace: { text, kata } }: { workspace: Workspace }) {
  return (
    <Banner text="This kata has changed since you began. Your code has been kept as it was.">
      <Choice label="See the new starter code" act={() => openDialog(dialogs.starter)} />
      <Choice label="Continue with my code" act={() => text.autosave.acceptVersion(kata.version)} />
    </Banner>
  );
}

function Banner({ text, children }: { text: string; children: ComponentChildren }) {
  return (
    <p class="banner">
      {text} <span class="banner-choices">{children}</span>
    </p>
  );
}

function Choice({ label, act }: { label: string; act: () => void }) {
  return (
    <button type="button" class="link" onClick={act}>
      {label}
    </button>
  );
}
