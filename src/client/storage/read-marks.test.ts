import { expect, test } from 'vitest';
import { markRead, readOn, unmarkRead } from './read-marks.ts';
import { memory } from './storage-fixture.ts';

const noon = new Date('2026-03-12T12:00:00Z');

test('a mark tells when it was made, for its lesson only', () => {
  const storage = memory();
  markRead(storage, 'caching/lru', noon);
  expect(readOn(storage, 'caching/lru')).toEqual(noon);
  expect(readOn(storage, 'caching/expiry')).toBeUndefined();
});

test('a mark that is taken away is gone', () => {
  const storage = memory();
  markRead(storage, 'caching/lru', noon);
  unmarkRead(storage, 'caching/lru', noon);
  expect(readOn(storage, 'caching/lru')).toBeUndefined();
});

test('a damaged mark counts as none', () => {
  const storage = memory();
  storage.setItem('lockstep:read:caching/lru', 'yes');
  expect(readOn(storage, 'caching/lru')).toBeUndefined();
});
