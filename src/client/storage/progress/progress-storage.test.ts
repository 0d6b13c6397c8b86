import { expect, test } from 'vitest';
import { createProgressStorage } from './progress-storage.ts';
import { markRead, readDateOf } from './read-marks.ts';
import { memory } from '../storage-fixture.ts';

const day = (date: number) => new Date(2026, 2, date);

function full(storage = memory()) {
  const disk = { isFull: true };
  const setItem = (key: string, value: string) => {
    if (disk.isFull) throw new DOMException('no room', 'QuotaExceededError');
    storage.setItem(key, value);
  };
  return { disk, storage, tight: { ...storage, setItem } };
}

test('a note that finds no room is kept for this tab, and moves once there is room', () => {
  const { disk, storage, tight } = full();
  const session = memory();
  const open = () =>
    createProgressStorage(
      () => tight,
      () => session,
    );
  markRead(open(), 'a/1', day(1));
  const nextPage = open();
  expect([readDateOf(nextPage, 'a/1'), Object.keys(nextPage.waiting())]).toEqual([day(1), ['lockstep:read:a/1']]);
  expect(() => nextPage.settle()).toThrow('no room');
  expect(readDateOf(nextPage, 'a/1')).toEqual(day(1));
  disk.isFull = false;
  nextPage.settle();
  expect([readDateOf(storage, 'a/1'), session.length]).toEqual([day(1), 0]);
});

test('what another tab has noted since is newer than what waited', () => {
  const { disk, storage, tight } = full();
  const session = memory();
  const book = createProgressStorage(
    () => tight,
    () => session,
  );
  markRead(book, 'a/1', day(1));
  markRead(storage, 'a/1', day(5));
  disk.isFull = false;
  book.settle();
  expect(readDateOf(storage, 'a/1')).toEqual(day(5));
});

test('where nothing takes a note, whoever writes it is told', () => {
  const { tight } = full();
  const book = createProgressStorage(
    () => tight,
    () => ({ ...memory(), setItem: tight.setItem }),
  );
  expect(() => markRead(book, 'a/1', day(1))).toThrow('no room');
  expect(book.waiting()).toEqual({});
});
