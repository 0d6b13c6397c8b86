import { portablePrefix } from '../storage-names.ts';
import { isChallengeId } from '../../../domain/course/challenge.ts';
import { kataOfWork } from '../../../domain/kata/work-id.ts';
import { plural } from '../../../domain/text.ts';
import { mergeProgress, readProgress } from '../progress/progress-items.ts';
import { progressStorage } from '../progress/progress-storage.ts';
import { countRead } from '../progress/read-marks.ts';
import { keysIn, type KeyValueStorage } from '../course-storage.ts';
import { eraseInAllTabs } from '../erasure.ts';
import { parseExport, serializeExport } from './export-file.ts';
import { mergeSettings, readSettings } from './settings.ts';
import { allUnsavedCode } from '../journal.ts';
import { mergeRecords } from '../merge.ts';
import { designsSlug, sameFiles, type WorkRecords } from '../records.ts';
import type { WorkspaceStore } from '../database/store.ts';
import { notifyAllTabs } from '../tabs-channel.ts';

/** The two places where a browser stores a learner's data. */
export interface LearnerStorage {
  store: WorkspaceStore;
  /** Undefined if the browser blocks `localStorage`. */
  local: KeyValueStorage | undefined;
}

/**
 * Serialises every kata's code, snapshots and results, the reading progress and the settings. `onPage` is the work on
 * the current page, which is exported even if storage cannot be read.
 */
export async function exportAll(
  { store, local }: LearnerStorage,
  now: Date,
  onPage?: WorkRecords,
): Promise<string> {
  const reading = store.readAll();
  const work = withUnsavedCode(await (onPage ? reading.catch(() => onPage) : reading), local, now.getTime());
  const merged = onPage ? mergeRecords(work, onPage) : work;
  const stored = local && { ...readProgress(local), ...readSettings(local) };
  return serializeExport({ ...merged, notes: { ...stored, ...progressStorage.pending() } }, now);
}

/**
 * Merges an export into storage and returns a summary for the learner. Throws an `Error` that says what is wrong
 * with the file or with storage.
 */
export async function importAll(text: string, { store, local }: LearnerStorage): Promise<string> {
  const imported = parseExport(text);
  const { workspaces } = await store.updateAll((current) => mergeRecords(current, imported));
  notifyAllTabs();
  try {
    if (local) {
      mergeProgress(local, imported.notes);
      mergeSettings(local, imported.notes);
    }
  } catch {
    throw new Error(
      'Your code was imported, but the browser has no storage space left for your reading progress.',
    );
  }
  const exercises = imported.workspaces.filter(({ slug }) => slug !== designsSlug);
  const slugs = exercises.map(({ slug }) => slug);
  const katas = new Set(slugs.filter((slug) => !isChallengeId(slug)).map(kataOfWork)).size;
  // A mock interview counts with its challenge.
  const challenges = new Set(slugs.filter(isChallengeId).map((id) => id.split('/')[1])).size;
  const designs = Object.keys(
    imported.workspaces.find(({ slug }) => slug === designsSlug)?.files ?? {},
  ).length;
  const lessons = countRead(imported.notes);
  const isOlder = exercises.some(({ slug, files }) => {
    const kept = workspaces.find((workspace) => workspace.slug === slug);
    return kept && !sameFiles(kept.files, files);
  });
  return [
    `Imported your work on ${plural(katas, 'kata')}${lessons > 0 ? ` and ${plural(lessons, 'lesson')}` : ''}.`,
    ...(challenges > 0 ? [`Imported your work on ${plural(challenges, 'challenge')}.`] : []),
    ...(designs > 0 ? [`Imported ${plural(designs, 'design')} into the lab.`] : []),
    ...(isOlder
      ? ['Where your code in this browser is newer, it was kept, and the imported version is in the history.']
      : []),
  ].join(' ');
}

/** Removes everything that this course has stored in this browser. */
export async function eraseAll({ store, local }: LearnerStorage): Promise<void> {
  await store.updateAll(() => ({ workspaces: [], results: [], snapshots: [] }));
  if (local) for (const key of keysIn(local, portablePrefix)) local.removeItem(key);
  eraseInAllTabs();
  notifyAllTabs();
}

/** Adds the code in the journal, as the kata's page would on the next visit. */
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
