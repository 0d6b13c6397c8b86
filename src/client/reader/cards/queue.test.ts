import { expect, test } from 'vitest';
import { markRead, unmarkRead } from '../../storage/read-marks.ts';
import { memory } from '../../storage/storage-fixture.ts';
import { dueToday, newCardsADay } from './queue.ts';
import { keepReview } from '../../storage/reviews.ts';
import { outcomes } from './schedule.ts';

const noon = new Date(2026, 2, 12, 12);
const hours = (many: number) => new Date(noon.getTime() + many * 3_600_000);
const index = { 'caching/lru': ['a1', 'a2'], 'caching/expiry': ['b1'], 'caching/sketches': ['c1'] };
const rated = (due: Date) => ({ ...outcomes(undefined, hours(-48)).good, due: due.getTime() });

test('new cards come from lessons that were read, the last one first', () => {
  const storage = memory();
  markRead(storage, 'caching/lru', hours(-3));
  markRead(storage, 'caching/expiry', hours(-1));
  expect(dueToday(index, storage, noon)).toEqual({ due: ['b1', 'a1', 'a2'], waiting: 0, next: undefined });
  unmarkRead(storage, 'caching/lru', new Date());
  expect(dueToday(index, storage, noon).due).toEqual(['b1']);
});

test('what is due comes first, then new cards, then what is due later today', () => {
  const storage = memory();
  for (const lesson of Object.keys(index)) markRead(storage, lesson, hours(-3));
  keepReview(storage, 'a1', rated(hours(1)));
  keepReview(storage, 'a2', rated(hours(-1)));
  keepReview(storage, 'b1', rated(hours(-30)));
  expect(dueToday(index, storage, noon).due).toEqual(['b1', 'a2', 'c1', 'a1']);
});

test('after today, it says on which day cards are due and how many', () => {
  const storage = memory();
  markRead(storage, 'caching/lru', noon);
  markRead(storage, 'caching/expiry', noon);
  keepReview(storage, 'a1', rated(new Date(2026, 2, 15, 9)));
  keepReview(storage, 'a2', rated(new Date(2026, 2, 15, 23)));
  keepReview(storage, 'b1', rated(new Date(2026, 2, 16)));
  expect(dueToday(index, storage, noon)).toEqual({
    due: [],
    waiting: 0,
    next: { day: new Date(2026, 2, 15).getTime(), count: 2 },
  });
});

test('new cards are rationed by the day', () => {
  const storage = memory();
  const many = Array.from({ length: newCardsADay + 5 }, (_, number) => `card ${number}`);
  markRead(storage, 'caching/lru', hours(-3));
  expect(dueToday({ 'caching/lru': many }, storage, noon)).toMatchObject({ waiting: 5 });
  keepReview(storage, 'card 0', outcomes(undefined, noon).easy);
  expect(dueToday({ 'caching/lru': many }, storage, noon).due).toHaveLength(newCardsADay - 1);
  expect(dueToday({ 'caching/lru': many }, storage, hours(24)).due).toHaveLength(newCardsADay);
});
