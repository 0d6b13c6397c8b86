import type { Signal } from '@preact/signals';
import { isTestFile } from '../../../domain/files.ts';
import type { PageData } from '../page-data.ts';
import { validateFileName, renameFile, withExtension } from '../session/file-names.ts';
import type { Notices } from './notices.ts';
import type { CodeState } from './code.ts';

/** Which files there are: the learner may have more than the kata gives. */
export interface FileActions {
  /** Whether the hidden tests look for a file under this name: it can be neither renamed nor deleted. */
  isRequired(path: string): boolean;
  /** Each returns why it was refused; undefined once it is done. */
  add(name: string): string | undefined;
  rename(path: string, name: string): string | undefined;
  /** It can be undone, and a copy is in the history. */
  remove(path: string): Promise<void>;
}

const emptyTest = "import { expect, it } from 'vitest';\n\n";

/** `shown` is the file that the editor shows. */
export function createFileActions(
  { starter, kata }: PageData,
  { autosave }: CodeState,
  activeFile: Signal<string>,
  notices: Notices,
): FileActions {
  const paths = (): string[] => Object.keys(autosave.session.files);
  return {
    isRequired: (path) => path in starter,
    add(input) {
      const name = withExtension(input);
      const reason = validateFileName(name, paths());
      if (reason) return reason;
      autosave.setFiles({ ...autosave.session.files, [name]: isTestFile(name) ? emptyTest : '' });
      activeFile.value = name;
      return undefined;
    },
    rename(path, input) {
      const name = withExtension(input);
      if (name === path) return undefined;
      const others = paths().filter((other) => other !== path);
      const reason = validateFileName(name, others);
      if (reason) return reason;
      const wasActive = activeFile.value === path;
      autosave.setFiles(renameFile(autosave.session.files, path, name));
      if (wasActive) activeFile.value = name;
      return undefined;
    },
    async remove(path) {
      const { files, kataVersion } = autosave.session;
      const { [path]: text = '', ...others } = files;
      if (!(await autosave.replace(others, kataVersion, 'delete'))) return;
      if (activeFile.value === path) activeFile.value = kata.entry;
      const undo = (): void => {
        autosave.setFiles({ ...autosave.session.files, [path]: text });
        activeFile.value = path;
      };
      notices.show({ text: `${path} is deleted.`, action: { label: 'Undo', run: undo } });
    },
  };
}
