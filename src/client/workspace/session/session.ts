import { codeOf, type Files } from '../../../domain/files.ts';
import { sameFiles, type WorkspaceRecord } from '../../storage/records.ts';
import type { StorageProblem } from '../../storage/storage-problem.ts';
import type { UnsavedCode } from '../../storage/journal.ts';

/**
 * One tab's view of a learner's text. `files` is what the editor shows; `saved` is the text stored at
 * `revision` (0: nothing is stored yet, `saved` is the starter).
 */
export interface Session {
  slug: string;
  files: Files;
  saved: Files;
  revision: number;
  /** The version of the kata that the text was begun with, or last taken over to. */
  kataVersion: number;
  savedVersion: number;
  /** Why the text is not stored. */
  storageProblem?: StorageProblem | undefined;
  /** Another tab saved a different text while this tab had unsaved edits: the learner must choose. */
  conflict?: WorkspaceRecord;
}

/**
 * The files that a learner lacks, added: a new version of a kata may bring new ones. Tests that the learner has deleted do not
 * come back before that.
 */
const withNewFiles = ({ files, kataVersion }: WorkspaceRecord, initialFiles: Files, version: number): Files => ({
  ...(kataVersion === version ? codeOf(initialFiles) : initialFiles),
  ...files,
});

/** Begins with what is stored, or with the files that the kata gives. */
export function createSession(
  slug: string,
  record: WorkspaceRecord | undefined,
  initialFiles: Files,
  kataVersion: number,
): Session {
  if (!record)
    return { slug, files: initialFiles, saved: initialFiles, revision: 0, kataVersion, savedVersion: kataVersion };
  const { files: saved, revision, kataVersion: savedVersion } = record;
  return {
    slug,
    files: withNewFiles(record, initialFiles, kataVersion),
    saved,
    revision,
    kataVersion: savedVersion,
    savedVersion,
  };
}

/** True while something would be lost if the tab went away. */
export const isDirty = (session: Session): boolean =>
  !sameFiles(session.files, session.saved) || session.kataVersion !== session.savedVersion;

/** Who goes on writing wants the text to be stored, even if what was there has been erased. */
export const edit = (session: Session, files: Files): Session => ({
  ...session,
  files,
  storageProblem: session.storageProblem === 'erased' ? undefined : session.storageProblem,
});

/** What a save of this session writes. */
export const recordOf = (session: Session, now: number): WorkspaceRecord => ({
  slug: session.slug,
  files: session.files,
  kataVersion: session.kataVersion,
  revision: session.revision + 1,
  updatedAt: now,
});

/** After `record` was stored; edits made meanwhile stay unsaved. */
export const markSaved = (session: Session, record: WorkspaceRecord): Session => ({
  ...session,
  saved: record.files,
  revision: record.revision,
  savedVersion: record.kataVersion,
  storageProblem: undefined,
});

/** After all that was stored has gone, while this tab still shows the text. */
export const markErased = (session: Session): Session => ({
  ...session,
  saved: {},
  revision: 0,
  storageProblem: 'erased',
  conflict: undefined,
});

/**
 * After another tab has stored `theirs`. Whoever has no edits takes theirs; whoever has the same text, or
 * edits on top of a text that did not change, goes on; two different texts wait for the learner's choice.
 */
export function merge(session: Session, theirs: WorkspaceRecord): Session {
  if (theirs.revision <= session.revision) return session;
  const textUnchanged = sameFiles(theirs.files, session.saved);
  const onTheirs = { ...markSaved(session, theirs), conflict: undefined };
  if (!isDirty(session)) return { ...onTheirs, files: theirs.files, kataVersion: theirs.kataVersion };
  if (textUnchanged || sameFiles(theirs.files, session.files)) return onTheirs;
  return { ...session, conflict: theirs };
}

/** The learner's choice for this tab's text: it goes on top of theirs. */
export const keepMine = (session: Session): Session =>
  session.conflict ? { ...markSaved(session, session.conflict), conflict: undefined } : session;

/** The learner's choice for the other tab's text. */
export const takeTheirs = (session: Session): Session =>
  session.conflict ? { ...keepMine(session), files: session.conflict.files } : session;

/**
 * Gives back what tabs had not saved when they went away: text that grew from what is stored, or the latest
 * if nothing is stored, becomes the text again; any other is returned in `copies`, to be kept beside it.
 */
export function recover(
  session: Session,
  unsaved: readonly UnsavedCode[],
): { session: Session; snapshots: UnsavedCode[] } {
  const changed = unsaved.filter(({ files }) => !sameFiles(files, session.saved));
  // If the database was lost, the journal is all that is left.
  const isEmpty = session.revision === 0 && !session.storageProblem;
  const next = isEmpty
    ? changed.toSorted((one, other) => other.base - one.base)[0]
    : changed.find(({ base }) => base === session.revision);
  const snapshots = changed.filter((each) => each !== next);
  if (!next) return { session, snapshots };
  return {
    session: {
      ...session,
      files: { ...codeOf(session.files), ...next.files },
      kataVersion: next.kataVersion,
    },
    snapshots,
  };
}
