import { expect, test } from 'vitest';
import { recordMistake } from '../../../browser/storage/progress/mistakes.ts';
import { markRead } from '../../../browser/storage/progress/read-marks.ts';
import { saveReview } from '../../../browser/storage/progress/reviews.ts';
import { memoryStorage } from '../../../browser/storage/storage-fixture.ts';
import { previewRatings } from './schedule.ts';
import { isReturning, markOffered, stepAfterWarmUp, warmUpCards, warmUpUrl } from './warm-up.ts';

const day = (date: number, hour = 9) => new Date(2026, 2, date, hour);
const deck = { cards: { 'a/1': ['a', 'b', 'c', 'd', 'e'] }, questions: { 'a/1': ['a', 'spare'] } };

test('the offer comes once on each later day, unless a card was already rated', () => {
  const storage = memoryStorage();
  markRead(storage, 'a/1', day(1));
  expect(isReturning(storage, day(1, 23))).toBe(false);
  expect(isReturning(storage, day(2))).toBe(true);
  markOffered(storage, day(2));
  expect(isReturning(storage, day(2, 23))).toBe(false);
  expect(isReturning(storage, day(3))).toBe(true);
  saveReview(storage, 'a', previewRatings(undefined, day(3)).good);
  expect(isReturning(storage, day(3, 10))).toBe(false);
});

test('it has five cards, starts with wrong answers, and ends even if all are forgotten', () => {
  const storage = memoryStorage();
  markRead(storage, 'a/1', day(1));
  recordMistake(storage, { lesson: 'a/1', question: 1 }, day(1));
  const cards = warmUpCards(deck, storage, day(2));
  expect(cards).toEqual(['spare', 'a', 'b', 'c', 'd']);
  for (const card of cards) saveReview(storage, card, previewRatings(undefined, day(2)).again);
  expect(warmUpCards(deck, storage, day(2, 10))).toEqual([]);
});

test('a wrong answer brings a scheduled card forward, until it is rated again', () => {
  const storage = memoryStorage();
  saveReview(storage, 'a', previewRatings(undefined, day(1)).easy);
  recordMistake(storage, { lesson: 'a/1', question: 0 }, day(1, 10));
  expect(warmUpCards(deck, storage, day(2))).toEqual(['a']);
  saveReview(storage, 'a', previewRatings(undefined, day(2)).easy);
  expect(warmUpCards(deck, storage, day(3))).toEqual([]);
});

test('it leads only to another page of the course', () => {
  const step = new URL('https://course.example/lessons/a/1/?b=c#d');
  const after = (path: string) => stepAfterWarmUp(new URL(path, step));
  expect(after(warmUpUrl(step))).toBe(step.href);
  for (const then of ['', 'https://other.example/', '/cards/'])
    expect(after(`/cards/?then=${then}`)).toBeUndefined();
  expect(after('/cards/?then=//other.example/')).toBe('https://course.example//other.example/');
});
