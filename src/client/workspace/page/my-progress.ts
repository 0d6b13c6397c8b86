import { siteBase } from '../../../domain/address.ts';
import type { Files } from '../../../domain/files.ts';
import { otherCourses } from '../../offline/legacy-cache.ts';
import { partOf } from '../../reader/query-required.ts';
import { hasLegacyKeys, removeLegacyKeys } from '../../storage/legacy-keys.ts';
import { download } from '../../storage/download.ts';
import { deletesAfterAWeek } from '../../storage/persistence.ts';
import { hasLegacyRecords, removeLegacyRecords } from '../../storage/legacy-database.ts';
import { openStore } from '../../storage/open.ts';
import { eraseAll, exportAll, importAll, openLocal, type Stored } from '../../storage/transfer.ts';
import { inFolder, zip } from '../../storage/zip.ts';
import { fillProgress } from './progress-rows.ts';

/** What the reader has done, and the ways to take it along or to erase it. Its markup is in `MyProgress.astro`. */
class MyProgress extends HTMLElement {
  #stored: Stored = { store: openStore(), local: openLocal() };

  connectedCallback(): void {
    const file = partOf<HTMLInputElement>(this, 'input');
    const dialog = partOf<HTMLDialogElement>(this, 'dialog');
    partOf(this, '.progress-week').hidden = !deletesAfterAWeek();
    const on = (what: string, act: () => void): void =>
      partOf(this, `[data-do=${what}]`).addEventListener('click', act);
    on('export', () => void this.#do('Nothing was exported.', exportFile));
    on('files', () => void this.#do('Nothing was saved.', saveFiles));
    on('import', () => file.click());
    on('erase', () => dialog.showModal());
    file.addEventListener('change', () => {
      const [chosen] = file.files ?? [];
      if (chosen)
        void this.#do('Nothing was imported.', async (stored) => importAll(await chosen.text(), stored));
      file.value = '';
    });
    dialog.addEventListener('close', () => {
      if (dialog.returnValue === 'erase') void this.#do('Not everything was erased.', eraseEverything);
      dialog.returnValue = '';
    });
    void this.#do('What is stored could not be read.', () => Promise.resolve(''));
  }

  /** Does something with all that is stored, says what came of it, and shows what there is now. */
  async #do(failure: string, act: (stored: Stored) => Promise<string>): Promise<void> {
    const said = partOf(this, '.progress-said');
    try {
      said.textContent = await act(this.#stored);
      partOf(this, '.progress-sum').textContent = await fillProgress(this, this.#stored);
    } catch (error) {
      said.textContent = `${failure} ${(error as Error).message}`;
    }
  }
}

async function exportFile(stored: Stored): Promise<string> {
  const now = new Date();
  download(await exportAll(stored, now), now);
  return 'The file is among your downloads.';
}

async function saveFiles({ store }: Stored): Promise<string> {
  const { workspaces } = await store.readEverything();
  const files = workspaces.map((work) => inFolder(work.slug, work.files));
  if (files.length === 0) return 'There is no code yet.';
  const now = new Date();
  download(zip(Object.assign({}, ...files) as Files, now), now, 'lockstep-code.zip');
  return 'A zip with a folder for each kata is among your downloads.';
}

async function eraseEverything(stored: Stored): Promise<string> {
  // Format 1 does not say which course its data belongs to: remove it only if the origin has no other course.
  const isShared = siteBase !== '/' || (await otherCourses()).length > 0;
  if (!isShared) {
    await removeLegacyRecords();
    if (stored.local) removeLegacyKeys(localStorage);
  }
  await eraseAll(stored);
  const remains = (stored.local && hasLegacyKeys(localStorage)) || (await hasLegacyRecords());
  return remains ? legacyCopyRemains : 'Everything is erased.';
}

const legacyCopyRemains =
  'Everything in this course is erased. A copy saved by an earlier version remains, because other courses on this site may need it. To remove it too, clear this site’s data in your browser’s settings.';

customElements.define('my-progress', MyProgress);
