import { portableKey } from '../../../domain/storage-names.ts';
import type { ItemStorage } from '../course-storage.ts';
import { parseTimestamped, formatTimestamped } from './timestamped.ts';

/** Where somebody is in a lesson that they have begun: `section` is the id of a heading. */
export interface ReadingPosition {
  at: Date;
  section: string;
}

const prefix = portableKey('place', '');

/** Where the reader was in `lesson`; undefined if they never came past its first section. */
export function positionIn(storage: ItemStorage, lesson: string): ReadingPosition | undefined {
  const found = parseTimestamped(storage.getItem(prefix + lesson));
  return found && { at: found.at, section: found.detail };
}

/** Notes where the reader is; throws what the storage throws when it is full or forbidden. */
export function savePosition(storage: ItemStorage, lesson: string, { at, section }: ReadingPosition): void {
  storage.setItem(prefix + lesson, formatTimestamped({ at, detail: section }));
}
