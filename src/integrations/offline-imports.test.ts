import { expect, it } from 'vitest';
import { fetchBeforeImports } from './offline-imports.ts';

const chunks = ['a/page.js', 'a/lazy.js'];

it('fetches a script before it imports it', () => {
  expect(fetchBeforeImports('import("./lazy.js")', chunks)).toContain(
    'fetchThen("./lazy.js", import.meta.url, () => import("./lazy.js"))',
  );
});

it.each(['import(url)', `"write import('./x.js')"`])('leaves %s as it is', (code) => {
  expect(fetchBeforeImports(code, chunks)).toBe(code);
});
