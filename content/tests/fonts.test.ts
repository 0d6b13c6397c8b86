import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { listKatas } from '../../src/loaders/katas/katas.ts';
import { readLessons } from '../../src/loaders/lessons/lesson-files.ts';
import { courseRoot, root } from '../../src/loaders/root.ts';

/** The numbers in a `unicode-range`: `U+2190, U+2074-2079`. */
const inRange = (range: string) => {
  const parts = [...range.matchAll(/U\+(\w+)(?:-(\w+))?/g)].map(([, from = '', to = from]) => [
    parseInt(from, 16),
    parseInt(to, 16),
  ]);
  return (char: string) => parts.some(([from = 0, to = 0]) => at(char) >= from && at(char) <= to);
};
const at = (char: string): number => char.codePointAt(0) ?? 0;

test('every character of lessons and briefs is in a font that the site serves', async () => {
  const css = await readFile(join(root, 'src/styles/fonts.css'), 'utf8');
  const ranges = [...css.matchAll(/unicode-range:([^;]+);/g)].map(([, range]) => range);
  const briefs = (await listKatas()).map((slug) =>
    readFile(join(courseRoot, 'katas', slug, 'brief.mdx'), 'utf8'),
  );
  const texts = [...(await readLessons()).map(({ mdx }) => mdx), ...(await Promise.all(briefs))];
  const isServed = inRange(ranges.join());
  const strange = new Set([...texts.join('')].filter((char) => char >= ' ' && !isServed(char)));
  // What briefs show on purpose: a character of two code units, and words that are not divided by blanks.
  expect([...strange].sort()).toEqual(['京', '東', '😀']);
});
