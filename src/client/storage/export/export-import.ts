import { portablePrefix } from '../../../domain/storage-names.ts';
import { plural } from '../../../domain/text.ts';
import { mergeProgress, readProgress } from '../progress/progress-items.ts';
import { progressStorage } from '../progress/progress-storage.ts';
import { countRead } from '../progress/read-marks.ts';
import { keysIn, type KeyValueStorage } from '../course-storage.ts';
import { eraseInAllTabs } from '../erasure.ts';
import { parseExport, serializeExport } from './export-file.ts';
import { allUnsavedCode } from '../journal.ts';
import { mergeRecords } from '../merge.ts';
import { designsSlug, sameFiles, type WorkRecords } from '../records.ts';
import type { WorkspaceStore } from '../database/store.ts';
import { notifyAllTabs } from '../tabs-channel.ts';

/** The two places where a browser keeps what is the learner's. */
export interface LearnerStorage {
  store: WorkspaceStore;
  /** `localStorage`, or undefined where the browser refuses it. */
  local: KeyValueStorage | undefined;
}

/**
 * The text of one file with all that is stored: code, copies and verdicts of every kata, and the reader's notes. `shown` is
 * what stands on the page; where the storage cannot be read, it is there all the same.
 */
export async function exportAll({ store, local }: LearnerStorage, now: Date, onPage?: WorkRecords): Promise<string> {
  const reading = store.readAll();
  const work = withUnsavedCode(await (onPage ? reading.catch(() => onPage) : reading), local, now.getTime());
  const merged = onPage ? mergeRecords(work, onPage) : work;
  return serializeExport({ ...merged, notes: { ...(local && readProgress(local)), ...progressStorage.pending() } }, now);
}

/**
 * Merges an export into what is stored, and returns what to tell the learner. Throws an `Error` that says what is
 * wrong with the file or with the storage.
 */
export async function importAll(text: string, { store, local }: LearnerStorage): Promise<string> {
  const imported = parseExport(text);
  const { workspaces } = await store.updateAll((current) => mergeRecords(current, imported));
  notifyAllTabs();
  try {
    if (local) mergeProgress(local, imported.notes);
  } catch {
    throw new Error('Your code is there, but the browser has no room for what you have read.');
  }
  const katas = imported.workspaces.filter(({ slug }) => slug !== designsSlug);
  const designs = Object.keys(imported.workspaces.find(({ slug }) => slug === designsSlug)?.files ?? {}).length;
  const lessons = countRead(imported.notes);
  const isOlder = katas.some(({ slug, files }) => {
    const kept = workspaces.find((workspace) => workspace.slug === slug);
    return kept && !sameFiles(kept.files, files);
  });
  return [
    `Imported your work on ${plural(katas.length, 'kata')}${lessons > 0 ? ` and ${plural(lessons, 'lesson')}` : ''}.`,
    ...(designs > 0 ? [`The lab has ${plural(designs, 'design')} from the file.`] : []),
    ...(isOlder ? ['Where the code here is newer, it stays, and the file’s is in the history.'] : []),
  ].join(' ');
}

/** Removes all that this course has stored in this browser. */
export async function eraseAll({ store, local }: LearnerStorage): Promise<void> {
  await store.updateAll(() => ({ workspaces: [], results: [], snapshots: [] }));
  if (local) for (const key of keysIn(local, portablePrefix)) local.removeItem(key);
  eraseInAllTabs();
  notifyAllTabs();
}

/** Text that a closed tab left unsaved: the next page of its kata would take it up, so an export has it as well. */
function withUnsavedCode(work: WorkRecords, local: KeyValueStorage | undefined, now: number): WorkRecords {
  const workspaces = new Map(work.workspaces.map((record) => [record.slug, record]));
  const snapshots = [...work.snapshots];
  for (const { slug, files, base, kataVersion } of local ? allUnsavedCode(local) : []) {
    const stored = workspaces.get(slug);
    if (!stored || stored.revision === base) {
      const merged = { ...stored?.files, ...files };
      workspaces.set(slug, {
        ...stored,
        slug,
        files: merged,
        kataVersion,
        revision: base + 1,
        updatedAt: now,
      });
    } else snapshots.push({ slug, files, kataVersion, at: now, reason: 'unsaved' });
  }
  return { ...work, workspaces: [...workspaces.values()], snapshots };
}
