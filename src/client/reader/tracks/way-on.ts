import { tryStorage } from '../../../browser/storage/course-storage.ts';
import { progressStorage } from '../../../browser/storage/progress/progress-storage.ts';
import { readDateOf } from '../../../browser/storage/progress/read-marks.ts';
import { wasSkipped } from '../../../browser/storage/progress/skips.ts';

/** Whether a link that leads on is worth following: it does not open a lesson that the learner has skipped. */
export function isWayOn({ lesson }: { lesson?: string | undefined }): boolean {
  if (lesson === undefined) return true;
  return !tryStorage(() => wasSkipped(progressStorage, lesson) && !readDateOf(progressStorage, lesson));
}
