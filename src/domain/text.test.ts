import { expect, it } from 'vitest';
import { escapeHtml, fillLines, formatMinutes, paragraphs, plural, toPosixPath, truncate } from './text.ts';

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

it.each([
  [89, '89 min'],
  [90, '1.5 h'],
  [130, '2 h'],
  [140, '2.5 h'],
])('writes %d minutes as %s', (minutes, text) => {
  expect(formatMinutes(minutes)).toBe(text);
});

it('fills lines, and gives a word that is too long a line of its own', () => {
  const words = ['a', 'big', 'elephant', 'is', 'in'];
  expect(fillLines(words, (line) => line.length <= 5)).toEqual(['a big', 'elephant', 'is in']);
});

it('separates only the paragraphs that have lines', () => {
  expect(paragraphs([], ['a', 'b'], [], ['c'])).toEqual(['a', 'b', '', 'c']);
});

it.each([
  ['abc', 'abc'],
  ['abcd', 'abc…'],
  ['a𠮷b', 'a𠮷…'],
  ['ab𠮷', 'ab…'],
])('truncates %s after three code units to %s', (text, expected) => {
  expect(truncate(text, 3)).toBe(expected);
});
