import type { ComponentChildren } from 'preact';
import type { Workspace } from '../state/workspace.ts';
import type { StorageProblem } from '../../../browser/storage/storage-problem.ts';
import { openDialog } from './dialogs/dialogs.tsx';

/** Warnings, decisions and notices above the code. */
export function Banners({ workspace }: { workspace: Workspace }) {
  const { notices, derived } = workspace;
  const conflict = derived.conflict.value;
  const storageProblem = derived.storageProblem.value;
  const newVersion = derived.newVersion.value;
  return (
    <div class="banners" role="status">
      {conflict && <Conflict workspace={workspace} />}
      {storageProblem && <StorageBanner storageProblem={storageProblem} workspace={workspace} />}
      {newVersion && <NewVersion workspace={workspace} />}
      {notices.all.value.map((notice) => (
        <Banner key={notice.text} text={notice.text}>
          {notice.action && (
            <BannerAction
              label={notice.action.label}
              onClick={() => {
                notice.action?.run();
                notices.dismiss(notice);
              }}
            />
          )}
          <BannerAction label="Dismiss" onClick={() => notices.dismiss(notice)} />
        </Banner>
      ))}
    </div>
  );
}

const storageMessages: Record<StorageProblem, string> = {
  full: 'This browser’s storage is full. Your latest work will be saved automatically once there is space.',
  unresponsive:
    'This browser’s storage is not responding. Your latest work will be saved automatically once it does. Restarting the browser may help.',
  failed:
    'This browser is blocking storage for this site, as some private windows do. Your latest work will be saved automatically once storage is available.',
  erased: 'This browser’s stored data was erased. Your code and results now exist only on this page.',
};

function StorageBanner({
  storageProblem,
  workspace,
}: {
  storageProblem: StorageProblem;
  workspace: Workspace;
}) {
  return (
    <Banner text={storageMessages[storageProblem]}>
      {storageProblem === 'erased' ? (
        <BannerAction label="Save it again" onClick={() => void workspace.saveAgain()} />
      ) : (
        <BannerAction label="Export everything" onClick={() => void workspace.exportActions.exportAll()} />
      )}
    </Banner>
  );
}

function Conflict({ workspace: { code } }: { workspace: Workspace }) {
  return (
    <Banner text="Another tab saved a different version of your code. Which one do you want to keep? The other is saved in the history.">
      <BannerAction label="Keep this one" onClick={() => void code.autosave.resolve('mine')} />
      <BannerAction label="Use the other tab’s" onClick={() => void code.autosave.resolve('theirs')} />
    </Banner>
  );
}

function NewVersion({ workspace: { code, kata } }: { workspace: Workspace }) {
  return (
    <Banner text="This kata has been updated since you started. Your code is unchanged.">
      <BannerAction label="See the new starter code" onClick={() => openDialog('starter')} />
      <BannerAction label="Continue with my code" onClick={() => code.autosave.acceptVersion(kata.version)} />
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

function BannerAction({ label, onClick }: { label: string; onClick: () => void }) {
  return (
    <button type="button" class="link" onClick={onClick}>
      {label}
    </button>
  );
}
