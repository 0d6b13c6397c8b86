import type { Signal } from '@preact/signals';
import { filterFiles, isTestFile } from '../../../../../shared/domain/files.ts';
import { renameFile } from '../../../../../grading/renames/rename-file.ts';
import { languageOf, type PageData } from '../../page-data.ts';
import { validateFileName, withExtension } from './file-names.ts';
import { changeCode } from './undo.ts';
import type { Notices } from '../notices.ts';
import type { CodeState } from '../../../../../shared/browser/autosave/code.ts';
import { requiredFiles } from '../../../../../grading/renames/carry-forward.ts';

/** Adds, renames and deletes the learner's files. */
export type FileActions = ReturnType<typeof createFileActions>;

const emptyTest = "import { expect, it } from 'vitest';\n\n";

export function createFileActions(
  { starter, earlierParts, python }: PageData,
  { autosave }: CodeState,
  activeFile: Signal<string>,
  notices: Notices,
) {
  const language = languageOf({ python });
  const required = requiredFiles(starter, earlierParts);
  const paths = (): string[] => Object.keys(autosave.session.files);
  return {
    /** The hidden tests import a required file, so it cannot be renamed or deleted. */
    isRequired: (path: string): boolean => path in required,
    /** `add` and `rename` return an error message, or undefined on success. */
    add(input: string): string | undefined {
      const name = withExtension(input, language);
      const reason = validateFileName(name, paths(), language);
      if (reason) return reason;
      const { files, kataVersion } = autosave.session;
      const text = isTestFile(name) && !python ? emptyTest : '';
      void autosave.replace({ ...files, [name]: text }, kataVersion, 'restore');
      activeFile.value = name;
      return undefined;
    },
    rename(path: string, input: string): string | undefined {
      const name = withExtension(input, language);
      if (name === path) return undefined;
      const others = paths().filter((other) => other !== path);
      const reason = validateFileName(name, others, language);
      if (reason) return reason;
      const wasActive = activeFile.value === path;
      const files = renameFile(autosave.session.files, path, name);
      const done = `Renamed ${path} to ${name}.`;
      void changeCode(autosave, notices, { files, reason: 'rename', done }).then((replacement) => {
        if (replacement && wasActive) activeFile.value = name;
      });
      return undefined;
    },
    async remove(path: string): Promise<void> {
      const files = filterFiles(autosave.session.files, (each) => each !== path);
      const onUndo = () => (activeFile.value = path);
      await changeCode(autosave, notices, { files, reason: 'delete', done: `Deleted ${path}.`, onUndo });
    },
  };
}
