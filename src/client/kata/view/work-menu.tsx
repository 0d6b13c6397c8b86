import { languageLabels } from '../../../domain/kata/folder.ts';
import { siteUrl } from '../../../domain/site/url.ts';
import type { RefObject } from 'preact';
import { useRef } from 'preact/hooks';
import { showShortcutHelp } from '../../reader/shortcuts.ts';
import type { Workspace } from '../state/workspace.ts';
import { openDialog } from './dialogs/dialogs.tsx';

/** The “Your work” menu. */
export function WorkMenu({ workspace }: { workspace: Workspace }) {
  const menu = useRef<HTMLDetailsElement>(null);
  const file = useRef<HTMLInputElement>(null);
  const folder = useRef<HTMLInputElement>(null);
  const report = useRef<HTMLInputElement>(null);
  const { imports } = workspace;
  const close = () => menu.current?.removeAttribute('open');
  const entry = (label: string, act: () => void) => (
    <li>
      <button
        type="button"
        class="link"
        onClick={() => {
          close();
          act();
        }}
      >
        {label}
      </button>
    </li>
  );
  return (
    <details
      class="menu"
      ref={menu}
      onKeyDown={(event) => event.key === 'Escape' && close()}
      onFocusOut={(event) => !menu.current?.contains(event.relatedTarget as Node) && close()}
    >
      <summary>Your work</summary>
      <ul>
        {entry('History…', () => openDialog('history'))}
        {workspace.solution && entry('Our solution…', () => openDialog('solution'))}
        {entry('Reset to the starter code…', () => openDialog('reset'))}
        {entry('Hand in…', () => openDialog('hand-in'))}
        {entry('Download as a project', () => void workspace.downloadProject(workspace.language))}
        {workspace.languages.map((language) =>
          entry(
            `Download the ${languageLabels[language]} starter`,
            () => void workspace.downloadProject(language),
          ),
        )}
        {entry('Export everything', () => void workspace.exportActions.exportAll())}
        {entry('Import a file…', () => file.current?.click())}
        {entry('Import a folder…', () => folder.current?.click())}
        {entry('Open a local run’s report…', () => report.current?.click())}
        {entry('Keyboard shortcuts…', showShortcutHelp)}
        <li>
          <a class="link" href={siteUrl('/progress/')}>
            My progress
          </a>
        </li>
      </ul>
      <FileInput
        input={file}
        label="A zip of this kata’s folder, a report, or a file exported from Lockstep"
        accept="application/json,.json,application/zip,.zip"
        onChoose={([chosen]) => imports.import({ file: chosen })}
      />
      <FileInput
        input={folder}
        label="This kata’s folder"
        onChoose={(picked) => imports.import({ picked })}
      />
      <FileInput
        input={report}
        label="The report of a local run"
        accept="application/json,.json"
        onChoose={([chosen]) => imports.openReport(chosen)}
      />
    </details>
  );
}

interface FileInputProps {
  input: RefObject<HTMLInputElement>;
  label: string;
  /** Without it, the input picks a folder. */
  accept?: string;
  onChoose: (files: [File, ...File[]]) => Promise<void>;
}

function FileInput({ input, label, accept, onChoose }: FileInputProps) {
  const choose = async (element: HTMLInputElement) => {
    const [first, ...others] = element.files ?? [];
    if (first) await onChoose([first, ...others]);
    // Otherwise choosing the same file again would not be a change.
    element.value = '';
  };
  return (
    <input
      ref={input}
      type="file"
      {...(accept === undefined ? { webkitdirectory: true } : { accept })}
      hidden
      aria-label={label}
      onChange={(event) => void choose(event.currentTarget)}
    />
  );
}
