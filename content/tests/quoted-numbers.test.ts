import { expect, test } from 'vitest';
import { readDesigns } from '../../src/loaders/design-files.ts';
import { readLessons } from '../../src/loaders/lessons/lesson-files.ts';
import { checkQuoted } from '../../src/loaders/lessons/quoted-numbers.ts';

const designs = await readDesigns();
const problemOf = (mdx: string) => checkQuoted([{ file: 'a lesson', mdx }], designs)[0]?.problem;

test('the numbers that lessons quote are found, for `course check` to measure', async () => {
  const quoted = checkQuoted(await readLessons(), new Map());
  expect(quoted.length).toBeGreaterThan(10);
});

test('a number that is another, or that nobody measures, is a problem', () => {
  const says = (text: string, name: string, load = 1) =>
    problemOf(`It is [${text}](#w-url-shortener=load=${String(load)},step=1 "${name}").`);
  expect(says('193 a second', 'answered in time')).toBeUndefined();
  expect(says('250 a second', 'answered in time')).toBe('the number is another');
  expect(says('×30', 'limit')).toContain('still holds');
  expect(says('×60', 'limit', 100)).toBe('the number is another');
  expect(says('3 %', 'Links: bussy')).toContain('`p99`');
  expect(problemOf("[9 s](#w-url-shortener=load=1 'p99')")).toBe('the number is another');
  expect(problemOf('[5 ms](#w-no-such=load=1 "p99")')).toContain('no design');
});
