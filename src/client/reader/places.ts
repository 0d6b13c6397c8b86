import { parseDated, writeDated } from '../storage/dated.ts';
import type { MarkStorage } from '../storage/read-marks.ts';

/** Where somebody is in a lesson that they have begun: `section` is the id of a heading. */
export interface PlaceInLesson {
  at: Date;
  section: string;
}

const prefix = 'lockstep:place:';

/** Where the reader was in `lesson`; undefined if they never came past its first section. */
export function placeIn(storage: MarkStorage, lesson: string): PlaceInLesson | undefined {
  const found = parseDated(storage.getItem(prefix + lesson));
  return found && { at: found.at, section: found.says };
}

/** Notes where the reader is; throws what the storage throws when it is full or forbidden. */
export function keepPlace(storage: MarkStorage, lesson: string, { at, section }: PlaceInLesson): void {
  storage.setItem(prefix + lesson, writeDated({ at, says: section }));
}
