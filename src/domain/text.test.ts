import { expect, it } from 'vitest';
import { escapeHtml, plural, toPosixPath } from './text.ts';

it.each([
  [0, '0 tests'],
  [1, '1 test'],
  [999, '999 tests'],
  [1_234_567, '1,234,567 tests'],
  [1234.5678, '1,234.5678 tests'],
])('writes %d with its noun', (count, text) => {
  expect(plural(count, 'test')).toBe(text);
});

it('takes an irregular plural', () => {
  expect(plural(2, 'entry', 'entries')).toBe('2 entries');
});

it('escapes every character that can end text or an attribute', () => {
  expect(escapeHtml(`<a b="c" d='&amp;'>`)).toBe('&lt;a b=&quot;c&quot; d=&#39;&amp;amp;&#39;&gt;');
});

it('replaces every backslash in a path', () => {
  expect(toPosixPath('C:\\course\\katas')).toBe('C:/course/katas');
});
