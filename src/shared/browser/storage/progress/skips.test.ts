import { expect, it } from 'vitest';
import { memoryStorage } from '../memory-storage.ts';
import { markSkipped, wasSkipped } from './skips.ts';

it('remembers which step was skipped', () => {
  const storage = memoryStorage();
  markSkipped(storage, 'cache', new Date(0));
  expect(wasSkipped(storage, 'cache')).toBe(true);
  expect(wasSkipped(storage, 'queue')).toBe(false);
});
