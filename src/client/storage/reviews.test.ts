import { expect, test } from 'vitest';
import { memory } from './storage-fixture.ts';
import { keepReview, reviewOf } from './reviews.ts';
import { outcomes } from '../reader/cards/schedule.ts';

const review = outcomes(undefined, new Date('2026-03-12T12:00:00Z')).good;

test('a review is kept for its card, and can be taken back', () => {
  const storage = memory();
  keepReview(storage, 'caching/lru/t-eviction', review);
  expect(reviewOf(storage, 'caching/lru/t-eviction')).toEqual(review);
  expect(reviewOf(storage, 'caching/lru/t-cache')).toBeUndefined();
  keepReview(storage, 'caching/lru/t-eviction', undefined);
  expect(reviewOf(storage, 'caching/lru/t-eviction')).toBeUndefined();
});

test.each(['', 'null', '{', '{"due":5}', JSON.stringify({ ...review, due: 'soon' })])(
  'a damaged review counts as none: %s',
  (text) => {
    const storage = memory();
    storage.setItem('lockstep:card:a', text);
    expect(reviewOf(storage, 'a')).toBeUndefined();
  },
);
