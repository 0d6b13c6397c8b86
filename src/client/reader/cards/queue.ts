import { readDateOf } from '../../storage/progress/read-marks.ts';
import { reviewOf } from '../../storage/progress/reviews.ts';
import type { ItemStorage } from '../../storage/course-storage.ts';

/** Card IDs by lesson: the contents of `/cards/index.json`. */
export type CardIndex = Readonly<Record<string, readonly string[]>>;

export interface DailyQueue {
  /** Card IDs, in the order in which they are shown. */
  due: string[];
  /** The number of new cards left for later days. */
  postponed: number;
  /** The first day after today with due cards, as a Unix time in ms, and their number. */
  next: { day: number; count: number } | undefined;
}

/** Keeps a reader who has read many lessons from getting all their cards at once. */
export const newCardsPerDay = 10;

/**
 * Today's cards from the lessons that were read: overdue cards, then new cards (most recently read lesson first),
 * then cards that are due later today.
 */
export function dueToday(index: CardIndex, storage: ItemStorage, now: Date): DailyQueue {
  const today = startOfDay(now, 0);
  const tomorrow = startOfDay(now, 1);
  const reviewed: { id: string; due: number }[] = [];
  const fresh: string[] = [];
  let introducedToday = 0;
  for (const id of readLessons(index, storage).flatMap((lesson) => index[lesson] ?? [])) {
    const review = reviewOf(storage, id);
    if (!review) fresh.push(id);
    else reviewed.push({ id, due: review.due });
    if (review && review.first >= today) introducedToday += 1;
  }
  reviewed.sort((one, other) => one.due - other.due);
  const ids = (from: number, to: number): string[] =>
    reviewed.filter(({ due }) => due > from && due <= to).map(({ id }) => id);
  const allowed = fresh.slice(0, Math.max(0, newCardsPerDay - introducedToday));
  return {
    due: [...ids(-Infinity, now.getTime()), ...allowed, ...ids(now.getTime(), tomorrow - 1)],
    postponed: fresh.length - allowed.length,
    next: nextDay(reviewed.map(({ due }) => due).filter((due) => due >= tomorrow)),
  };
}

/** Most recently read first. */
function readLessons(index: CardIndex, storage: ItemStorage): string[] {
  return Object.keys(index)
    .flatMap((lesson) => {
      const date = readDateOf(storage, lesson);
      return date ? [{ lesson, at: date.getTime() }] : [];
    })
    .sort((one, other) => other.at - one.at)
    .map(({ lesson }) => lesson);
}

/** The day of the first of these sorted times, and how many fall on it. */
function nextDay(dueTimes: readonly number[]): DailyQueue['next'] {
  const [first] = dueTimes;
  if (first === undefined) return undefined;
  const end = startOfDay(new Date(first), 1);
  return { day: startOfDay(new Date(first), 0), count: dueTimes.filter((due) => due < end).length };
}

/** Local midnight, `days` days after `date`. */
const startOfDay = (date: Date, days: number): number =>
  new Date(date.getFullYear(), date.getMonth(), date.getDate() + days).getTime();
