import { codeOf } from '../../../domain/files.ts';
import type { Unsaved } from '../../storage/journal.ts';
import { sameFiles } from '../../storage/records.ts';
import type { Session } from './session.ts';

/**
 * Gives back what tabs had not saved when they went away: text that grew from what is stored, or the latest
 * if nothing is stored, becomes the text again; any other is returned in `copies`, to be kept beside it.
 */
export function recover(
  session: Session,
  unsaved: readonly Unsaved[],
): { session: Session; snapshots: Unsaved[] } {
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
