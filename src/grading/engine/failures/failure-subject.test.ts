import { expect, it } from 'vitest';
import { headlineOf } from './failure-headline.ts';
import { lacksSubject } from './failure-subject.ts';

it.each([
  { expected: 1, actual: 2 },
  { expected: [1, 2], actual: [1, 3] },
  { expected: [1], actual: [1, 2] },
  { expected: [1, 2], actual: [1] },
])('tells whether the headline for $actual instead of $expected has a subject', (values) => {
  const headlineWith = (label: string) =>
    headlineOf({ name: 'AssertionError', message: `${label}expected a to deeply equal b`, ...values }) ?? '';
  expect(lacksSubject(headlineWith(''))).toBe(true);
  expect(lacksSubject(headlineWith('the log: '))).toBe(false);
});
