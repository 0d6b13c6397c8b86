import { expect, it } from 'vitest';
import { memoryStorage } from '../memory-storage.ts';
import { courseStorage, keysIn } from '../course-storage.ts';
import { migrateKeys } from './legacy-keys.ts';

function origin() {
  const storage = memoryStorage();
  storage.setItem('lockstep:theme', 'dark');
  storage.setItem('lockstep:name', 'Ada');
  const visit = (base: string) => {
    migrateKeys(storage, `lockstep@${base}:`);
    return courseStorage(() => storage, `lockstep@${base}:`);
  };
  return { storage, visit };
}

it('gives every course its own copy of the old keys', () => {
  const { visit } = origin();
  visit('/').setItem('lockstep:theme', 'light');
  visit('/').setItem('lockstep:read:a/b', 'today');
  expect(visit('/').getItem('lockstep:theme')).toBe('light');
  expect(visit('/b/').getItem('lockstep:theme')).toBe('dark');
  expect(keysIn(visit('/b/'), 'lockstep:')).toEqual(['lockstep:theme', 'lockstep:name']);
});

it('copies what an old tab writes later, but not what was removed since', () => {
  const { storage, visit } = origin();
  visit('/').removeItem('lockstep:name');
  storage.setItem('lockstep:theme', 'light');
  storage.setItem('lockstep:erased', 'today');
  expect(keysIn(visit('/'), 'lockstep:')).toEqual(['lockstep:theme']);
  expect(visit('/').getItem('lockstep:theme')).toBe('light');
});

it('resumes after the storage was full, without overwriting newer values', () => {
  const { storage, visit } = origin();
  const { setItem } = storage;
  storage.setItem = (key, value) => {
    if (key.endsWith(':name')) throw new Error('full');
    setItem(key, value);
  };
  expect(() => visit('/')).toThrow('full');
  storage.setItem = setItem;
  storage.setItem('lockstep@/:theme', 'light');
  expect(['theme', 'name'].map((name) => visit('/').getItem(`lockstep:${name}`))).toEqual(['light', 'Ada']);
});
