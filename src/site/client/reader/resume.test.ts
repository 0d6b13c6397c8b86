import { expect, test } from 'vitest';
import { nextToRead, resumePosition } from './resume.ts';
import { savePosition } from '../../../shared/browser/storage/progress/positions.ts';
import { markRead, markUnread } from '../../../shared/browser/storage/progress/read-marks.ts';
import { memoryStorage } from '../../../shared/browser/storage/memory-storage.ts';

const lessons = ['a/1', 'a/2', 'b/1', 'b/2'];
const day = (date: number) => new Date(2026, 2, date);

test('a new reader starts with the first lesson', () => {
  expect(nextToRead(lessons, memoryStorage())).toBe('a/1');
});

test('the next lesson follows the one finished last, wherever the reader started', () => {
  const storage = memoryStorage();
  markRead(storage, 'b/1', day(1));
  expect(nextToRead(lessons, storage)).toBe('b/2');
  markRead(storage, 'b/2', day(2));
  expect(nextToRead(lessons, storage)).toBe('a/1');
  markRead(storage, 'a/1', day(3));
  markRead(storage, 'a/2', day(4));
  expect(nextToRead(lessons, storage)).toBeUndefined();
});

test('a started lesson comes next, until it or another lesson is finished later', () => {
  const storage = memoryStorage();
  savePosition(storage, 'a/2', { at: day(1), section: 'costs' });
  savePosition(storage, 'b/1', { at: day(2), section: 'limits' });
  expect(nextToRead(lessons, storage)).toBe('b/1');
  markRead(storage, 'b/1', day(3));
  expect(nextToRead(lessons, storage)).toBe('b/2');
  savePosition(storage, 'a/2', { at: day(4), section: 'costs' });
  expect(nextToRead(lessons, storage)).toBe('a/2');
});

test('a lesson reopens at its position, but at the top once it is finished or marked as unread', () => {
  const storage = memoryStorage();
  const position = { at: day(1), section: '', blocks: 2.5 };
  savePosition(storage, 'a/1', position);
  expect(resumePosition(storage, 'a/1')).toEqual(position);
  markRead(storage, 'a/1', day(2));
  savePosition(storage, 'a/1', { ...position, at: day(3) });
  expect(resumePosition(storage, 'a/1')).toBeUndefined();
  markUnread(storage, 'a/1', day(4));
  expect(resumePosition(storage, 'a/1')).toBeUndefined();
  savePosition(storage, 'a/1', { at: day(5), section: 'costs' });
  expect(resumePosition(storage, 'a/1')?.section).toBe('costs');
});
