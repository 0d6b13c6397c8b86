import { readOn } from '../storage/read-marks.ts';
import { notebook } from '../storage/progress-storage.ts';

/** Ticks the lessons that were read, in a list whose lines carry `data-lesson`. */
export function tickReadLessons(root: ParentNode): void {
  for (const tick of root.querySelectorAll<HTMLElement>('[data-read-tick]')) {
    tick.hidden = !readOn(notebook, tick.dataset.readTick ?? '');
  }
}

try {
  tickReadLessons(document);
} catch {
  // Storage is forbidden: nothing was ever marked.
}
