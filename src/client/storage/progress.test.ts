import { expect, test } from 'vitest';
import { keepReview, reviewOf } from './reviews.ts';
import { outcomes } from '../reader/cards/schedule.ts';
import { mergeNotes, readNotes } from './progress.ts';
import { keepPlace, placeIn } from '../reader/places.ts';
import { answersIn, keepAnswer } from '../reader/quiz-answers.ts';
import { markRead, readOn, unmarkRead } from './read-marks.ts';
import { memory } from './storage-fixture.ts';

const day = (date: number) => new Date(2026, 2, date);

function reader(date: number) {
  const storage = memory();
  markRead(storage, 'a/1', day(date));
  keepPlace(storage, 'a/2', { at: day(date), section: `day-${date}` });
  keepAnswer(storage, 'a/1', 0, { at: day(date), tries: 2 });
  keepReview(storage, 'a/1/t-lru', outcomes(undefined, day(date)).good);
  return storage;
}

test('of two notes on the same thing the newer one stays, whichever browser it comes from', () => {
  for (const [mine, theirs] of [
    [reader(1), reader(5)],
    [reader(5), reader(1)],
  ] as const) {
    mergeNotes(mine, readNotes(theirs));
    expect(readOn(mine, 'a/1')).toEqual(day(5));
    expect(placeIn(mine, 'a/2')).toEqual({ at: day(5), section: 'day-5' });
    expect(answersIn(mine, 'a/1', 3)).toEqual([day(5)]);
    expect(reviewOf(mine, 'a/1/t-lru')?.last).toBe(day(5).getTime());
  }
});

test('notes are all that a reader leaves, without settings', () => {
  const storage = reader(1);
  storage.setItem('lockstep:theme', 'dark');
  storage.setItem('another-site', 'x');
  expect(Object.keys(readNotes(storage))).toHaveLength(4);
});

test('what is damaged or no note is not taken over, and gives way to what is whole', () => {
  const storage = memory();
  mergeNotes(storage, { 'lockstep:theme': 'dark', 'lockstep:read:a/1': 'yes', 'lockstep:card:x': '{}' });
  expect(storage.length).toBe(0);
  storage.setItem('lockstep:read:a/1', 'yes');
  mergeNotes(storage, readNotes(reader(1)));
  expect(readOn(storage, 'a/1')).toEqual(day(1));
});

test('an older export does not bring back a mark that was taken away since', () => {
  const [mine, theirs] = [reader(1), reader(1)];
  unmarkRead(mine, 'a/1', day(2));
  mergeNotes(mine, readNotes(theirs));
  expect(readOn(mine, 'a/1')).toBeUndefined();
  mergeNotes(mine, readNotes(reader(3)));
  expect(readOn(mine, 'a/1')).toEqual(day(3));
});
