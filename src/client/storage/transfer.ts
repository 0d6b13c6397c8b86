import { mergeNotes, readNotes } from './progress.ts';
import { notebook } from './progress-storage.ts';
import { countRead } from './read-marks.ts';
import { keysIn, localItems, type KeyValueStorage } from './course-storage.ts';
import { eraseInAllTabs } from './erasure.ts';
import { readBackup, writeBackup } from './backup.ts';
import { lastWordsIn } from './journal.ts';
import { mergeBackup } from './merge.ts';
import { designsSlug, sameFiles, type Everything } from './records.ts';
import type { WorkspaceStore } from './store.ts';
import { tellAllTabs } from './tabs-channel.ts';

/** The two places where a browser keeps what is the learner's. */
export interface Stored {
  store: WorkspaceStore;
  /** `localStorage`, or undefined where the browser refuses it. */
  local: KeyValueStorage | undefined;
}

/** The course's part of `localStorage`, unless the browser refuses it. */
export function openLocal(): KeyValueStorage | undefined {
  try {
    localItems.key(0); // Throws where storage is forbidden.
    return localItems;
  } catch {
    return undefined;
  }
}

/**
 * The text of one file with all that is stored: code, copies and verdicts of every kata, and the reader's notes. `shown` is
 * what stands on the page; where the storage cannot be read, it is there all the same.
 */
export async function exportAll({ store, local }: Stored, now: Date, shown?: Everything): Promise<string> {
  const reading = store.readEverything();
  const work = withLastWords(await (shown ? reading.catch(() => shown) : reading), local, now.getTime());
  const whole = shown ? mergeBackup(work, shown) : work;
  return writeBackup({ ...whole, notes: { ...(local && readNotes(local)), ...notebook.waiting() } }, now);
}

/**
 * Merges an export into what is stored, and returns what to tell the learner. Throws an `Error` that says what is
 * wrong with the file or with the storage.
 */
export async function importAll(text: string, { store, local }: Stored): Promise<string> {
  const backup = readBackup(text);
  const { workspaces } = await store.changeEverything((current) => mergeBackup(current, backup));
  tellAllTabs();
  try {
    if (local) mergeNotes(local, backup.notes);
  } catch {
    throw new Error('Your code is there, but the browser has no room for what you have read.');
  }
  const katas = backup.workspaces.filter(({ slug }) => slug !== designsSlug);
  const designs = Object.keys(backup.workspaces.find(({ slug }) => slug === designsSlug)?.files ?? {}).length;
  const lessons = countRead(backup.notes);
  const isOlder = katas.some(({ slug, files }) => {
    const stays = workspaces.find((workspace) => workspace.slug === slug);
    return stays && !sameFiles(stays.files, files);
  });
  return [
    `Imported your work on ${counted(katas.length, 'kata')}${lessons > 0 ? ` and ${counted(lessons, 'lesson')}` : ''}.`,
    ...(designs > 0 ? [`The lab has ${counted(designs, 'design')} from the file.`] : []),
    ...(isOlder ? ['Where the code here is newer, it stays, and the file’s is in the history.'] : []),
  ].join(' ');
}

/** Removes all that this course has stored in this browser. */
export async function eraseAll({ store, local }: Stored): Promise<void> {
  await store.changeEverything(() => ({ workspaces: [], results: [], snapshots: [] }));
  if (local) for (const key of keysIn(local, 'lockstep:')) local.removeItem(key);
  eraseInAllTabs();
  tellAllTabs();
}

/** Text that a closed tab left unsaved: the next page of its kata would take it up, so an export has it as well. */
function withLastWords(work: Everything, local: KeyValueStorage | undefined, now: number): Everything {
  const workspaces = new Map(work.workspaces.map((record) => [record.slug, record]));
  const snapshots = [...work.snapshots];
  for (const { slug, files, base, kataVersion } of local ? lastWordsIn(local) : []) {
    const stored = workspaces.get(slug);
    if (!stored || stored.revision === base) {
      const whole = { ...stored?.files, ...files };
      workspaces.set(slug, {
        ...stored,
        slug,
        files: whole,
        kataVersion,
        revision: base + 1,
        updatedAt: now,
      });
    } else snapshots.push({ slug, files, kataVersion, at: now, reason: 'unsaved' });
  }
  return { ...work, workspaces: [...workspaces.values()], snapshots };
}

const counted = (many: number, what: string): string => `${many} ${what}${many === 1 ? '' : 's'}`;
