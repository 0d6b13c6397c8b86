import { availableLocalStorage } from '../../../../../shared/browser/storage/course-storage.ts';
import { unsavedWork } from '../../../../../shared/browser/storage/unsaved-work.ts';
import { downloadFile } from '../../../../../shared/browser/storage/export/download.ts';
import { loaderWithNotice, type Notices } from '../notices.ts';
import type { Verdicts } from '../results/verdicts.ts';
import type { KataStorage } from '../kata-storage.ts';

/** Export and import on a kata's page. */
export type ExportActions = ReturnType<typeof createExportActions>;

export function createExportActions({ store, code }: KataStorage, verdicts: Verdicts, notices: Notices) {
  const loadExport = loaderWithNotice(
    notices,
    'The export',
    () => import('../../../../../shared/browser/storage/export/export-import.ts'),
  );
  const loadImport = loaderWithNotice(notices, 'The import', () =>
    Promise.all([
      import('../../../../../shared/browser/storage/export/export-import.ts'),
      import('../../../../../shared/browser/storage/export/export-file.ts'),
    ]),
  );
  return {
    /** Saves unsaved edits, then downloads an export. */
    async exportAll(): Promise<void> {
      const module = await loadExport();
      if (!module) return;
      await code.autosave.flush();
      const now = new Date();
      const onPage = { ...unsavedWork(), results: [verdicts.storedResults.value] };
      downloadFile(await module.exportAll({ store, local: availableLocalStorage() }, now, onPage), now);
    },
    /** Imports an export and resolves to a summary, unless the importer failed to load. Rejects with what is wrong. */
    async importAll(file: File): Promise<string | undefined> {
      const module = await loadImport();
      if (!module) return undefined;
      const [{ importAll }, { readExportFile }] = module;
      const text = await readExportFile(file);
      await code.autosave.flush();
      const { summary } = await importAll(text, { store, local: availableLocalStorage() });
      await Promise.all([code.autosave.sync(), verdicts.refresh()]);
      return summary;
    },
  };
}
