import { afterEach, expect, it } from 'vitest';
import { errorLine, isExceptionText, recentExceptions, toError, withOriginalTexts } from './exceptions.ts';

const raise = (text: string, suiteText: string): Error =>
  toError({ base: 'RangeError', name: 'ValueError', text, suiteText, traceback: [], details: null });

afterEach(() => {
  recentExceptions.length = 0;
});

it('gives the suite its spelling, and the learner their own', () => {
  const error = raise('bad max_size', 'bad maxSize');
  expect(error).toBeInstanceOf(RangeError);
  expect(error.message).toBe('bad maxSize');
  expect(isExceptionText('bad maxSize')).toBe(true);
  expect(errorLine(error)).toBe('ValueError: bad max_size');
  expect(withOriginalTexts('got bad maxSize')).toBe('got bad max_size');
});

it('restores a single word only if it is the whole text', () => {
  raise('max_size', 'maxSize');
  expect(['maxSize', 'ValueError: maxSize', 'the maxSize'].map(withOriginalTexts)).toEqual([
    'max_size',
    'ValueError: max_size',
    'the maxSize',
  ]);
});

it.each([
  ['TypeError', 'Cannot read properties of undefined', '`None`'],
  ['TypeError', 'items is not iterable', 'a type that it cannot use'],
  ['Error', 'Cannot read it', 'RuntimeError: Cannot read it'],
])('words the suite’s %s “%s” for Python', (name, message, text) => {
  expect(errorLine({ name, message })).toContain(text);
});
