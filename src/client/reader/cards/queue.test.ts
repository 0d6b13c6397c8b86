import { expect, test } from 'vitest';
import { markRead, markUnread } from '../../storage/progress/read-marks.ts';
import { memoryStorage } from '../../storage/storage-fixture.ts';
import { dueToday, newCardsPerDay } from './queue.ts';
import { saveReview } from '../../storage/progress/reviews.ts';
import { previewRatings } from './schedule.ts';

const noon = new Date(2026, 2, 12, 12);
const hours = (many: number) => new Date(noon.getTime() + many * 3_600_000);
const index = { 'caching/lru': ['a1', 'a2'], 'caching/expiry': ['b1'], 'caching/sketches': ['c1'] };
const rated = (due: Date) => ({ ...previewRatings(undefined, hours(-48)).good, due: due.getTime() });

test('new cards come from read lessons, most recently read first', () => {
  const storage = memoryStorage();
  markRead(storage, 'caching/lru', hours(-3));
  markRead(storage, 'caching/expiry', hours(-1));
  expect(dueToday(index, storage, noon)).toEqual({ due: ['b1', 'a1', 'a2'], postponed: 0, next: undefined });
  markUnread(storage, 'caching/lru', new Date());
  expect(dueToday(index, storage, noon).due).toEqual(['b1']);
});

test('overdue cards come first, then new cards, then cards due later today', () => {
  const storage = memoryStorage();
  for (const lesson of Object.keys(index)) markRead(storage, lesson, hours(-3));
  saveReview(storage, 'a1', rated(hours(1)));
  saveReview(storage, 'a2', rated(hours(-1)));
  saveReview(storage, 'b1', rated(hours(-30)));
  expect(dueToday(index, storage, noon).due).toEqual(['b1', 'a2', 'c1', 'a1']);
});

test('reports the next day with due cards, and their number', () => {
  const storage = memoryStorage();
  markRead(storage, 'caching/lru', noon);
  markRead(storage, 'caching/expiry', noon);
  saveReview(storage, 'a1', rated(new Date(2026, 2, 15, 9)));
  saveReview(storage, 'a2', rated(new Date(2026, 2, 15, 23)));
  saveReview(storage, 'b1', rated(new Date(2026, 2, 16)));
  expect(dueToday(index, storage, noon)).toEqual({
    due: [],
    postponed: 0,
    next: { day: new Date(2026, 2, 15).getTime(), count: 2 },
  });
});

test('limits the number of new cards per day', () => {
  const storage = memoryStorage();
  const many = Array.from({ length: newCardsPerDay + 5 }, (_, number) => `card ${number}`);
  markRead(storage, 'caching/lru', hours(-3));
  expect(dueToday({ 'caching/lru': many }, storage, noon)).toMatchObject({ postponed: 5 });
  saveReview(storage, 'card 0', previewRatings(undefined, noon).easy);
  expect(dueToday({ 'caching/lru': many }, storage, noon).due).toHaveLength(newCardsPerDay - 1);
  expect(dueToday({ 'caching/lru': many }, storage, hours(24)).due).toHaveLength(newCardsPerDay);
});
