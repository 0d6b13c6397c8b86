import { portableKey } from '../storage-names.ts';
import type { ItemStorage } from '../course-storage.ts';
import { parseTimestamped, formatTimestamped } from './timestamped.ts';

/** The reader's position in a started lesson. `section` is a heading's ID. */
interface ReadingPosition {
  at: Date;
  section: string;
}

const prefix = portableKey('place', '');

/** Undefined if the reader never got past the first section. */
export function positionIn(storage: ItemStorage, lesson: string): ReadingPosition | undefined {
  const found = parseTimestamped(storage.getItem(prefix + lesson));
  return found && { at: found.at, section: found.detail };
}

/** Throws if storage is full or blocked. */
export function savePosition(storage: ItemStorage, lesson: string, { at, section }: ReadingPosition): void {
  storage.setItem(prefix + lesson, formatTimestamped({ at, detail: section }));
}
