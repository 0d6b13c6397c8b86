import { expect, it } from 'vitest';
import { pastTexts } from './undo-history.ts';

it('keeps a text for each pause, forgets what is undone, and goes on from earlier steps', () => {
  let time = 0;
  const past = pastTexts(['', 'a'], () => time);
  past.note('ab', 'abc', false);
  time += 100;
  past.note('abc', 'abcd', false);
  time += 1_000;
  past.note('abcd', 'x', false);
  expect(past.all()).toEqual(['', 'a', 'ab', 'abcd']);
  past.note('x', 'abcd', true);
  past.note('abcd', 'ab', true);
  expect(past.all()).toEqual(['', 'a']);
});

it('keeps the latest steps of a long day', () => {
  let time = 0;
  const past = pastTexts([], () => (time += 1_000));
  for (let step = 0; step < 200; step += 1) past.note(`text ${step}`, `text ${step + 1}`, false);
  expect(past.all()).toHaveLength(60);
  expect(past.all().at(-1)).toBe('text 199');
});
