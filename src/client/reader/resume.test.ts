import { expect, test } from 'vitest';
import { nextToRead } from './resume.ts';
import { savePosition } from '../storage/progress/positions.ts';
import { markRead } from '../storage/progress/read-marks.ts';
import { memoryStorage } from '../storage/storage-fixture.ts';

const lessons = ['a/1', 'a/2', 'b/1', 'b/2'];
const day = (date: number) => new Date(2026, 2, date);

test('a new reader starts with the first lesson', () => {
  expect(nextToRead(lessons, memoryStorage())).toEqual({ lesson: 'a/1', section: '' });
});

test('the next lesson follows the one finished last, wherever the reader started', () => {
  const storage = memoryStorage();
  markRead(storage, 'b/1', day(1));
  expect(nextToRead(lessons, storage)?.lesson).toBe('b/2');
  markRead(storage, 'b/2', day(2));
  expect(nextToRead(lessons, storage)?.lesson).toBe('a/1');
  markRead(storage, 'a/1', day(3));
  markRead(storage, 'a/2', day(4));
  expect(nextToRead(lessons, storage)).toBeUndefined();
});

test('a started lesson resumes at its position, until it or another lesson is finished later', () => {
  const storage = memoryStorage();
  savePosition(storage, 'a/2', { at: day(1), section: 'costs' });
  savePosition(storage, 'b/1', { at: day(2), section: 'limits' });
  expect(nextToRead(lessons, storage)).toEqual({ lesson: 'b/1', section: 'limits' });
  markRead(storage, 'b/1', day(3));
  expect(nextToRead(lessons, storage)).toEqual({ lesson: 'b/2', section: '' });
  savePosition(storage, 'a/2', { at: day(4), section: 'costs' });
  expect(nextToRead(lessons, storage)?.lesson).toBe('a/2');
});
