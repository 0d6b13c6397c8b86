import { expect, it } from 'vitest';
import { importCandidates, importedPath } from './import-paths.ts';

it.each([
  ['./b', 'lib/b.ts'],
  ['./b.js', 'lib/b.ts'],
  ['../b', 'b.ts'],
  ['.//c/', 'lib/c/index.ts'],
  ['..', 'index.ts'],
])('lets lib/a.ts import %s from %s', (specifier, file) => {
  expect(importCandidates(importedPath('lib/a.ts', specifier))).toContain(file);
});
