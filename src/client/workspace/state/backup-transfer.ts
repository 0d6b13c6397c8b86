import { isDirty, recordOf } from '../session/session.ts';
import { download } from '../../storage/download.ts';
import type { WorkspaceStore } from '../../storage/store.ts';
import { loadingWithNotice, type Notices } from './notices.ts';
import type { Text } from './text.ts';
import type { Verdicts } from './verdicts.ts';

/** Takes all that is the learner’s to another browser and back, as one file; and one kata to an instructor. */
export interface BackupTransfer {
  /** Everything as one file, after what is unsaved was stored. */
  exportAll(): Promise<void>;
  /** The text of this kata as a file for an instructor, with the name that the learner gives. */
  handIn(name: string): Promise<void>;
  /** Takes an export in; says what is wrong with a file that is none. */
  importAll(file: File): Promise<void>;
}

interface BackupTransferParts {
  store: WorkspaceStore;
  text: Text;
  verdicts: Verdicts;
  notices: Notices;
}

export function openBackupTransfer({ store, text, verdicts, notices }: BackupTransferParts): BackupTransfer {
  const loadExport = loadingWithNotice(notices, 'The export', () => import('../../storage/transfer.ts'));
  const loadImport = loadingWithNotice(notices, 'The import', () => import('../../storage/transfer.ts'));
  const loadHandIn = loadingWithNotice(
    notices,
    'What writes your file',
    () => import('../../storage/backup.ts'),
  );
  return {
    async exportAll() {
      const transfer = await loadExport();
      if (!transfer) return;
      await text.autosave.flush();
      const { exportAll, openLocal } = transfer;
      const now = new Date();
      const session = text.session.value;
      const workspaces = isDirty(session) ? [recordOf(session, now.getTime())] : [];
      const shown = { workspaces, results: [verdicts.stored.value], snapshots: [] };
      download(await exportAll({ store, local: openLocal() }, now, shown), now);
    },
    async handIn(name) {
      const backup = await loadHandIn();
      if (!backup) return;
      await text.autosave.flush();
      const { writeHandIn } = backup;
      const now = new Date();
      const { file, text: content } = writeHandIn(recordOf(text.session.value, now.getTime()), name, now);
      download(content, now, file);
    },
    async importAll(file) {
      const transfer = await loadImport();
      if (!transfer) return;
      await text.autosave.flush();
      try {
        const { importAll, openLocal } = transfer;
        notices.say({ text: await importAll(await file.text(), { store, local: openLocal() }) });
      } catch (error) {
        notices.say({ text: `Nothing was imported. ${(error as Error).message}` });
        return;
      }
      await Promise.all([text.autosave.heard(), verdicts.look()]);
    },
  };
}
