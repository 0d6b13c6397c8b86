import { positionIn } from '../storage/progress/positions.ts';
import { readDateOf } from '../storage/progress/read-marks.ts';
import type { ItemStorage } from '../storage/course-storage.ts';

/** `section` is empty if the lesson starts from the top. */
interface ResumePoint {
  lesson: string;
  section: string;
}

/**
 * The most recently started lesson or, if another was finished since, the first unread lesson after that one.
 * `lessons` are in reading order. Undefined if all are read.
 */
export function nextToRead(lessons: readonly string[], storage: ItemStorage): ResumePoint | undefined {
  const unread = lessons.filter((lesson) => !readDateOf(storage, lesson));
  const started = latest(unread, (lesson) => positionIn(storage, lesson)?.at);
  const finished = latest(lessons, (lesson) => readDateOf(storage, lesson));
  if (started && started.at >= (finished?.at ?? 0)) {
    return { lesson: started.lesson, section: positionIn(storage, started.lesson)?.section ?? '' };
  }
  const after = finished ? lessons.indexOf(finished.lesson) : -1;
  const next = unread.find((lesson) => lessons.indexOf(lesson) > after) ?? unread[0];
  return next === undefined ? undefined : { lesson: next, section: '' };
}

/** Ignores lessons without a date. */
function latest(
  lessons: readonly string[],
  dateOf: (lesson: string) => Date | undefined,
): { lesson: string; at: number } | undefined {
  return lessons
    .flatMap((lesson) => {
      const date = dateOf(lesson);
      return date ? [{ lesson, at: date.getTime() }] : [];
    })
    .reduce<{ lesson: string; at: number } | undefined>(
      (best, one) => (best && best.at >= one.at ? best : one),
      undefined,
    );
}
