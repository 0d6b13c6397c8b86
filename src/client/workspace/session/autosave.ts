import type { Files } from '../../../domain/files.ts';
import type { Journal } from '../../storage/journal.ts';
import type { SnapshotReason } from '../../storage/records.ts';
import type { WorkspaceStore } from '../../storage/store.ts';
import { troubleOf } from '../../storage/storage-error.ts';
import type { Timer } from '../../storage/timer.ts';
import {
  edit,
  erased,
  isDirty,
  keepMine,
  merge,
  recordOf,
  stored,
  takeTheirs,
  type Session,
} from './session.ts';

/** What an autosave works with; everything outside is passed in. */
export interface AutosaveParts {
  store: WorkspaceStore;
  journal: Journal;
  timer: Timer;
  /** Rings when it is time to try again what has failed. */
  retry: Timer;
  now: () => number;
  /** Tells the other tabs that a newer text is stored. */
  tell: () => void;
  /** Called with each new state; `adopted` is true when the editor must take over `session.files`. */
  onState: (session: Session, adopted: boolean) => void;
}

/** Keeps a learner's text: saves each edit, merges what other tabs save, and never lets one text overwrite another unseen. */
export interface Autosave {
  readonly session: Session;
  edit(path: string, text: string): void;
  /** Other files than before: some were added, renamed or taken away. */
  arrange(files: Files): void;
  /** Puts other files in the place of the text, after a copy of it was kept; false if no copy could be kept. */
  replace(files: Files, kataVersion: number, reason: SnapshotReason): Promise<boolean>;
  /** Declares the text to be about this version of the kata. */
  acceptVersion(kataVersion: number): void;
  /** Another tab may have changed what is stored: look. */
  heard(): Promise<void>;
  resolve(choice: 'mine' | 'theirs'): Promise<void>;
  /** `passed` are the stages that the text has passed, if it was judged. */
  keepCopy(files: Files, reason: SnapshotReason, passed?: string[]): Promise<boolean>;
  /** Saves now what is unsaved. What was erased waits for the next edit, or for `again`. */
  flush(again?: 'again'): Promise<void>;
  /** The page goes away, perhaps for ever: whatever is unsaved is written down at once. */
  leave(): void;
}

/** Makes the autosave that begins with `initial`. */
export function createAutosave(
  initial: Session,
  { store, journal, timer, retry, now, tell, onState }: AutosaveParts,
): Autosave {
  let session = initial;
  let saving: Promise<void> | undefined;

  const become = (next: Session, adopted = false) => {
    session = next;
    onState(session, adopted);
  };

  const save = async (): Promise<void> => {
    const record = recordOf(session, now());
    try {
      const outcome = await store.saveWorkspace(record, session.revision);
      if (!outcome.saved) return mergeTheirs(outcome.theirs);
      become(stored(session, record));
      journal.clear();
      tell();
    } catch (error) {
      fail(error);
    }
  };
  /** Until the text can be saved it is in the journal, and it is tried again. */
  const fail = (error: unknown): void => {
    become({ ...session, trouble: troubleOf(error) });
    writeDown();
    retry.start(() => void heard());
  };
  const writeDown = (): void => {
    const { files, revision, kataVersion, trouble } = session;
    if (isDirty(session) && trouble !== 'erased') journal.write({ files, base: revision, kataVersion });
  };

  const flush = async (again?: 'again'): Promise<void> => {
    timer.cancel();
    await saving;
    if (session.conflict) return writeDown();
    if (!isDirty(session)) return journal.clear();
    if (session.trouble === 'erased' && !again) return;
    saving ??= save().finally(() => {
      saving = undefined;
    });
    await saving;
    if (isDirty(session) && !session.trouble) schedule();
  };
  const schedule = () => timer.start(() => void flush());

  const mergeTheirs = (theirs: Parameters<typeof merge>[1]) => {
    const before = session;
    const next = merge(before, theirs);
    if (next !== before) become(next, next.files !== before.files);
    if (next.conflict) writeDown();
  };

  const heard = async (): Promise<void> => {
    await saving;
    try {
      const theirs = await store.readWorkspace(session.slug);
      if (theirs) mergeTheirs(theirs);
      else if (session.revision > 0) become(erased(session));
      if (isDirty(session)) return await flush();
      if (session.trouble) become({ ...session, trouble: undefined });
      journal.clear();
    } catch (error) {
      if (session.trouble) fail(error);
    }
  };

  const keepCopy = async (files: Files, reason: SnapshotReason, passed?: string[]): Promise<boolean> => {
    try {
      const { slug, kataVersion } = session;
      await store.addSnapshot({ slug, files, kataVersion, at: now(), reason, ...(passed && { passed }) });
      return true;
    } catch (error) {
      fail(error);
      return false;
    }
  };

  /** Keeps a copy of a text that may still be edited while it is being kept. */
  const keepLatest = async (text: () => Files | undefined, reason: SnapshotReason): Promise<boolean> => {
    for (let files = text(); files;) {
      if (!(await keepCopy(files, reason))) return false;
      if (files === text()) return true;
      files = text();
    }
    return false;
  };

  return {
    get session() {
      return session;
    },
    edit(path, text) {
      become(edit(session, { ...session.files, [path]: text }));
      schedule();
    },
    arrange(files) {
      become(edit(session, files), true);
      schedule();
    },
    async replace(files, kataVersion, reason) {
      if (!(await keepLatest(() => session.files, reason))) return false;
      become({ ...session, files, kataVersion }, true);
      await flush();
      return true;
    },
    acceptVersion(kataVersion) {
      become({ ...session, kataVersion });
      schedule();
    },
    heard,
    async resolve(choice) {
      const kept =
        choice === 'mine'
          ? await keepLatest(() => session.conflict?.files, 'other-tab')
          : await keepLatest(() => session.conflict && session.files, 'this-tab');
      if (!kept) return;
      if (choice === 'mine') become(keepMine(session));
      else become(takeTheirs(session), true);
      await flush();
    },
    keepCopy,
    flush,
    leave() {
      writeDown();
      void flush();
    },
  };
}
