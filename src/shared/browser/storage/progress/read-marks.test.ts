import { expect, test } from 'vitest';
import { markRead, readDateOf, markUnread } from './read-marks.ts';
import { memoryStorage } from '../memory-storage.ts';

const noon = new Date('2026-03-12T12:00:00Z');

test('a mark has its date, and applies only to its lesson', () => {
  const storage = memoryStorage();
  markRead(storage, 'caching/lru', noon);
  expect(readDateOf(storage, 'caching/lru')).toEqual(noon);
  expect(readDateOf(storage, 'caching/expiry')).toBeUndefined();
});

test('a lesson can be marked as unread again', () => {
  const storage = memoryStorage();
  markRead(storage, 'caching/lru', noon);
  markUnread(storage, 'caching/lru', noon);
  expect(readDateOf(storage, 'caching/lru')).toBeUndefined();
});

test('a corrupt mark is ignored', () => {
  const storage = memoryStorage();
  storage.setItem('lockstep:read:caching/lru', 'yes');
  expect(readDateOf(storage, 'caching/lru')).toBeUndefined();
});
