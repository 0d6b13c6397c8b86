import { signal, type ReadonlySignal } from '@preact/signals';
import type { Files } from '../../../domain/files.ts';
import { filesWithoutBom } from '../../editor/text.ts';
import { localItems } from '../../storage/course-storage.ts';
import { givenFiles, type PageData } from '../page-data.ts';
import { createAutosave, type Autosave } from '../session/autosave.ts';
import { recover } from '../session/recover.ts';
import { begin, isDirty, type Session } from '../session/session.ts';
import { pageTimer } from '../../storage/timer.ts';
import { journalIn } from '../../storage/journal.ts';
import { retryDelayMs, tabName } from '../../storage/open.ts';
import type { PatientStore } from '../../storage/retrying-store.ts';
import type { WorkspaceStore } from '../../storage/store.ts';
import type { TabsChannel } from '../../storage/tabs-channel.ts';
import { troubleOf, type Trouble } from '../../storage/storage-error.ts';

/** Edits are stored at the latest this many ms after they are made. */
const saveDelayMs = 250;

/** The learner's text in this tab. */
export interface Text {
  session: ReadonlySignal<Session>;
  /** The files that the editor must show, whenever they change by something other than its own edits. */
  adopted: ReadonlySignal<Files>;
  autosave: Autosave;
  /** How many texts of closed tabs were found and kept as copies. */
  copiesFound: number;
}

/** Opens the text of a kata as it was left. While the storage cannot be read, it begins with what the kata gives. */
export async function openText(data: PageData, store: WorkspaceStore, channel: TabsChannel): Promise<Text> {
  const { slug, version } = data.kata;
  const journal = journalIn(() => localItems, slug, tabName);
  let trouble: Trouble | undefined;
  const stored = await store.readWorkspace(slug).catch((error: unknown) => void (trouble = troubleOf(error)));
  const words = journal.find();
  const begun = begin(slug, stored ?? undefined, filesWithoutBom(givenFiles(data)), version);
  const { session: initial, copies } = recover({ ...begun, trouble }, words);
  const session = signal(initial);
  const adopted = signal(initial.files);
  const autosave = createAutosave(initial, {
    store,
    journal,
    timer: pageTimer(saveDelayMs),
    retry: pageTimer(retryDelayMs),
    now: Date.now,
    tell: () => channel.tell('text'),
    onState(next, isAdopted) {
      session.value = next;
      if (isAdopted) adopted.value = next.files;
    },
  });
  for (const word of words) {
    if (!copies.includes(word) || (await autosave.keepCopy(word.files, 'unsaved'))) journal.take(word);
  }
  await (trouble || words.length > 0 ? autosave.heard() : autosave.flush());
  return { session, adopted, autosave, copiesFound: copies.length };
}

/**
 * Saves what is unsaved when the page is hidden or left, looks at what other tabs have done when it comes
 * back, and asks before work is lost that could not be stored.
 */
export function saveOnLeaving({ autosave, session }: Text, store: PatientStore): void {
  document.addEventListener('visibilitychange', () => {
    void (document.visibilityState === 'hidden' ? autosave.flush() : autosave.heard());
  });
  addEventListener('pagehide', () => autosave.leave());
  addEventListener('beforeunload', (event) => {
    const { trouble } = session.value;
    if ((trouble && isDirty(session.value)) || store.wouldLose()) event.preventDefault();
  });
}
