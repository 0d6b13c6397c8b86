import { readDateOf } from '../storage/progress/read-marks.ts';
import { progressStorage } from '../storage/progress/progress-storage.ts';
import { tryStorage } from '../storage/course-storage.ts';

/** Ticks the lessons that were read, in a list whose lines carry `data-lesson`. */
function tickReadLessons(root: ParentNode): void {
  for (const tick of root.querySelectorAll<HTMLElement>('[data-read-tick]')) {
    tick.hidden = !readDateOf(progressStorage, tick.dataset.readTick ?? '');
  }
}

tryStorage(() => tickReadLessons(document));
