import type { Signal } from '@preact/signals';
import { isTestFile } from '../../../domain/files.ts';
import type { PageData } from '../page-data.ts';
import { refusal, renamed, wholeName } from '../session/file-names.ts';
import type { Notices } from './notices.ts';
import type { Text } from './text.ts';

/** Which files there are: the learner may have more than the kata gives. */
export interface OwnFiles {
  /** Whether the hidden tests look for a file under this name: it can be neither renamed nor deleted. */
  isNeeded(path: string): boolean;
  /** Each returns why it was refused; undefined once it is done. */
  add(name: string): string | undefined;
  rename(path: string, name: string): string | undefined;
  /** It can be undone, and a copy is in the history. */
  remove(path: string): Promise<void>;
}

const emptyTest = "import { expect, it } from 'vitest';\n\n";

/** `shown` is the file that the editor shows. */
export function openOwnFiles(
  { starter, kata }: PageData,
  { autosave }: Text,
  shown: Signal<string>,
  notices: Notices,
): OwnFiles {
  const paths = (): string[] => Object.keys(autosave.session.files);
  return {
    isNeeded: (path) => path in starter,
    add(typed) {
      const name = wholeName(typed);
      const reason = refusal(name, paths());
      if (reason) return reason;
      autosave.arrange({ ...autosave.session.files, [name]: isTestFile(name) ? emptyTest : '' });
      shown.value = name;
      return undefined;
    },
    rename(path, typed) {
      const name = wholeName(typed);
      if (name === path) return undefined;
      const others = paths().filter((other) => other !== path);
      const reason = refusal(name, others);
      if (reason) return reason;
      const isShown = shown.value === path;
      autosave.arrange(renamed(autosave.session.files, path, name));
      if (isShown) shown.value = name;
      return undefined;
    },
    async remove(path) {
      const { files, kataVersion } = autosave.session;
      const { [path]: text = '', ...others } = files;
      if (!(await autosave.replace(others, kataVersion, 'delete'))) return;
      if (shown.value === path) shown.value = kata.entry;
      const undo = (): void => {
        autosave.arrange({ ...autosave.session.files, [path]: text });
        shown.value = path;
      };
      notices.say({ text: `${path} is deleted.`, action: { label: 'Undo', run: undo } });
    },
  };
}
