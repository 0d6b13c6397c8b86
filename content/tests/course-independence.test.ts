import { glob, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import ts from 'typescript';
import { expect, test } from 'vitest';
import { readPlan } from '../../src/loaders/course-files.ts';
import { listKatas } from '../../src/loaders/katas/katas.ts';
import { root } from '../../src/loaders/root.ts';

/** All that a file says to the machine: names and texts, without comments. */
function wordsOf(code: string): string[] {
  const scanner = ts.createScanner(ts.ScriptTarget.Latest, true, ts.LanguageVariant.JSX, code);
  const words: string[] = [];
  while (scanner.scan() !== ts.SyntaxKind.EndOfFileToken) words.push(scanner.getTokenText());
  return words;
}

test('the tool knows no lesson and no kata of this course by name', async () => {
  const lessons = (await readPlan()).flatMap(({ id, lessons }) => lessons.map(({ slug }) => `${id}/${slug}`));
  const names = new RegExp(`\\b(${[...lessons, ...(await listKatas())].join('|')})\\b`);
  const found: string[] = [];
  for await (const path of glob('src/**/*.{ts,tsx,astro}', { cwd: root })) {
    if (/\.test\.ts$|template/.test(path)) continue;
    const text = wordsOf(await readFile(join(root, path), 'utf8')).join(' ');
    const [name] = names.exec(text) ?? [];
    if (name) found.push(`${path}: ${name}`);
  }
  expect(found).toEqual([]);
});
