import { expect, test } from 'vitest';
import { memoryStorage } from '../memory-storage.ts';
import { mergeSettings, readSettings } from './settings.ts';

test('an import fills in the settings that were not chosen in this browser', () => {
  const exported = {
    'lockstep:track': 'interview',
    'lockstep:theme': 'dark',
    'lockstep:runtime': '"worker"',
  };
  const storage = memoryStorage();
  storage.setItem('lockstep:theme', 'light');
  storage.setItem('lockstep:runtime', '"auto"');
  mergeSettings(storage, exported);
  expect(readSettings(storage)).toEqual({ ...exported, 'lockstep:theme': 'light' });
});

test('an import ignores unknown settings and values', () => {
  const storage = memoryStorage();
  mergeSettings(storage, { 'lockstep:theme': 'pink', 'lockstep:track': '', 'lockstep:erased': '2026' });
  expect(storage.length).toBe(0);
});
