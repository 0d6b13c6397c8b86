import { signal, type ReadonlySignal } from '@preact/signals';
import type { Files } from '../../../domain/files.ts';
import { filesWithoutBom } from '../../editor/text.ts';
import { codeJournal } from '../../storage/journal.ts';
import { retryLater } from '../../storage/retry.ts';
import { givenFiles, type PageData } from '../page-data.ts';
import { createAutosave, type Autosave } from '../session/autosave.ts';
import { createSession, recover, isDirty, type Session } from '../session/session.ts';
import { throttleTimer } from '../session/timer.ts';
import type { RetryingStore } from '../../storage/database/retrying-store.ts';
import type { WorkspaceStore } from '../../storage/database/store.ts';
import type { TabsChannel } from '../../storage/tabs-channel.ts';
import { storageProblemOf, type StorageProblem } from '../../storage/storage-problem.ts';

/** Edits are stored at the latest this many ms after they are made. */
const saveDelayMs = 250;

/** The learner's text in this tab. */
export interface CodeState {
  session: ReadonlySignal<Session>;
  /** The files that the editor must show, whenever they change by something other than its own edits. */
  adopted: ReadonlySignal<Files>;
  autosave: Autosave;
  /** How many texts of closed tabs were found and kept as copies. */
  recoveredSnapshots: number;
}

/** Opens the text of a kata as it was left. While the storage cannot be read, it begins with what the kata gives. */
export async function openCode(data: PageData, store: WorkspaceStore, channel: TabsChannel): Promise<CodeState> {
  const { slug, version } = data.kata;
  const journal = codeJournal(slug);
  let storageProblem: StorageProblem | undefined;
  const stored = await store.readWorkspace(slug).catch((error: unknown) => void (storageProblem = storageProblemOf(error)));
  const entries = journal.readAll();
  const base = createSession(slug, stored ?? undefined, filesWithoutBom(givenFiles(data)), version);
  const { session: initial, snapshots } = recover({ ...base, storageProblem }, entries);
  const session = signal(initial);
  const adopted = signal(initial.files);
  const autosave = createAutosave(initial, {
    store,
    journal,
    timer: throttleTimer(saveDelayMs),
    retry: retryLater,
    now: Date.now,
    notifyTabs: () => channel.post('text'),
    onState(next, isAdopted) {
      session.value = next;
      if (isAdopted) adopted.value = next.files;
    },
  });
  for (const entry of entries) {
    if (!snapshots.includes(entry) || (await autosave.saveSnapshot(entry.files, 'unsaved'))) journal.claim(entry);
  }
  await (storageProblem || entries.length > 0 ? autosave.sync() : autosave.flush());
  return { session, adopted, autosave, recoveredSnapshots: snapshots.length };
}

/**
 * Saves what is unsaved when the page is hidden or left, looks at what other tabs have done when it comes
 * back, and asks before work is lost that could not be stored.
 */
export function saveOnLeaving({ autosave, session }: CodeState, store: RetryingStore): void {
  document.addEventListener('visibilitychange', () => {
    void (document.visibilityState === 'hidden' ? autosave.flush() : autosave.sync());
  });
  addEventListener('pagehide', () => autosave.leave());
  addEventListener('beforeunload', (event) => {
    const { storageProblem } = session.value;
    if ((storageProblem && isDirty(session.value)) || store.hasUnsavedWrites()) event.preventDefault();
  });
}
