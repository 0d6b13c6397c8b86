import { beforeEach, expect, it, vi } from 'vitest';
import { availableLocalStorage } from './course-storage.ts';
import { memoryStorage } from './memory-storage.ts';
import { browserKey } from './storage-names.ts';
import { jsonItem, textItem } from './stored-item.ts';

beforeEach(() => {
  vi.stubGlobal('localStorage', memoryStorage());
  vi.stubGlobal('sessionStorage', memoryStorage());
});

it('keeps settings for good, and drafts as long as the tab', () => {
  textItem('shown', 'cache').write('a.ts');
  textItem('request', 'cache').write('GET /');
  expect(localStorage.getItem(browserKey('shown', 'cache'))).toBe('a.ts');
  expect(sessionStorage.getItem(browserKey('request', 'cache'))).toBe('GET /');
});

it('stores and removes JSON, and reads a corrupt item as absent', () => {
  const item = jsonItem('open-hints');
  item.write([1, 2]);
  expect(item.read()).toEqual([1, 2]);
  item.write(undefined);
  expect(localStorage).toHaveLength(0);
  textItem('open-hints').write('[1,');
  expect(item.read()).toBeUndefined();
});

it('works on without storage', () => {
  expect(availableLocalStorage()).toBeDefined();
  vi.stubGlobal('localStorage', null);
  textItem('shown').write('a.ts');
  expect(textItem('shown').read()).toBeUndefined();
  expect(availableLocalStorage()).toBeUndefined();
});
