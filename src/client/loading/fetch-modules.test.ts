import { afterEach, expect, it, vi } from 'vitest';
import { fetchWithImports } from './fetch-modules.ts';

afterEach(() => void vi.unstubAllGlobals());

it('follows static imports through a cycle, and after a failure asks only for what is missing', async () => {
  const scripts: Record<string, string> = {
    '/a.AAAAAAAA.js': 'import{b}from"./b.BBBBBBBB.js";import("./lazy.LLLLLLLL.js");`import "./quoted.js"`',
    '/b.BBBBBBBB.js': 'import"./a.AAAAAAAA.js";export*from"./c.CCCC-CC_.js"',
  };
  const asked: string[] = [];
  vi.stubGlobal('fetch', ({ pathname }: URL) => {
    asked.push(pathname.charAt(1));
    return Promise.resolve(new Response(scripts[pathname], { status: pathname in scripts ? 200 : 503 }));
  });
  const entry = new URL('http://localhost/a.AAAAAAAA.js');
  await expect(fetchWithImports(entry)).rejects.toThrow('503');
  scripts['/c.CCCC-CC_.js'] = '';
  await fetchWithImports(entry);
  expect(asked).toEqual(['a', 'b', 'c', 'c']);
});
