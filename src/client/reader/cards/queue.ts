import { readDateOf } from '../../storage/progress/read-marks.ts';
import { reviewOf } from '../../storage/progress/reviews.ts';
import type { ItemStorage } from '../../storage/course-storage.ts';

/** The ids of each lesson's cards, as `/cards/index.json` has them. */
export type CardIndex = Readonly<Record<string, readonly string[]>>;

/** What there is to do on one day. */
export interface DailyQueue {
  /** The cards to be asked, the next one first. */
  due: string[];
  /** New cards that are left for the days to come. */
  postponed: number;
  /** When the first card is due after today, in ms since 1970, and how many are on that day. */
  next: { day: number; count: number } | undefined;
}

/** New cards a day: a reader with many lessons behind them is not buried in the first evening. */
export const newCardsPerDay = 10;

/**
 * What is due: the cards of all lessons that were read. First those whose time has come, then new ones, those of the
 * lesson read last before the others; last the ones due later today.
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

/** The lessons whose cards are asked, the one read last before the others. */
function readLessons(index: CardIndex, storage: ItemStorage): string[] {
  return Object.keys(index)
    .flatMap((lesson) => {
      const date = readDateOf(storage, lesson);
      return date ? [{ lesson, at: date.getTime() }] : [];
    })
    .sort((one, other) => other.at - one.at)
    .map(({ lesson }) => lesson);
}

/** The day of the first of these times, which are in order, with how many of them it has. */
function nextDay(dueTimes: readonly number[]): DailyQueue['next'] {
  const [first] = dueTimes;
  if (first === undefined) return undefined;
  const end = startOfDay(new Date(first), 1);
  return { day: startOfDay(new Date(first), 0), count: dueTimes.filter((due) => due < end).length };
}

/** Midnight where the reader is, `days` after the day of `date`. */
const startOfDay = (date: Date, days: number): number =>
  new Date(date.getFullYear(), date.getMonth(), date.getDate() + days).getTime();
