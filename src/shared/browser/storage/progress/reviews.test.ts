import { expect, test } from 'vitest';
import { memoryStorage } from '../memory-storage.ts';
import { saveReview, reviewOf } from './reviews.ts';
import { previewRatings } from '../../../../site/client/reader/cards/schedule.ts';

const review = previewRatings(undefined, new Date('2026-03-12T12:00:00Z')).good;

test('a review is stored per card, and can be removed', () => {
  const storage = memoryStorage();
  saveReview(storage, 'caching/lru/t-eviction', review);
  expect(reviewOf(storage, 'caching/lru/t-eviction')).toEqual(review);
  expect(reviewOf(storage, 'caching/lru/t-cache')).toBeUndefined();
  saveReview(storage, 'caching/lru/t-eviction', undefined);
  expect(reviewOf(storage, 'caching/lru/t-eviction')).toBeUndefined();
});

test.each(['', 'null', '{', '{"due":5}', JSON.stringify({ ...review, due: 'soon' })])(
  'a corrupt review is ignored: %s',
  (text) => {
    const storage = memoryStorage();
    storage.setItem('lockstep:card:a', text);
    expect(reviewOf(storage, 'a')).toBeUndefined();
  },
);
