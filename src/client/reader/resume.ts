import { placeIn } from './places.ts';
import { readOn, type MarkStorage } from '../storage/read-marks.ts';

/** A lesson to go on with; `section` is where one was in it, or nothing if it is the next one. */
export interface Continuation {
  lesson: string;
  section: string;
}

/**
 * What to read now, of `lessons` in reading order: the lesson begun last or, if another was finished since, the first
 * one after that which is not read. Undefined when all are.
 */
export function goOn(lessons: readonly string[], storage: MarkStorage): Continuation | undefined {
  const unread = lessons.filter((lesson) => !readOn(storage, lesson));
  const begun = latest(unread, (lesson) => placeIn(storage, lesson)?.at);
  const finished = latest(lessons, (lesson) => readOn(storage, lesson));
  if (begun && begun.at >= (finished?.at ?? 0)) {
    return { lesson: begun.lesson, section: placeIn(storage, begun.lesson)?.section ?? '' };
  }
  const after = finished ? lessons.indexOf(finished.lesson) : -1;
  const next = unread.find((lesson) => lessons.indexOf(lesson) > after) ?? unread[0];
  return next === undefined ? undefined : { lesson: next, section: '' };
}

/** The lesson with the latest date, of those that have one. */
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
