import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readFiles } from '../loaders/files/folder.ts';
import { root } from '../loaders/root.ts';
import { siteHeaders } from '../integrations/site-headers.ts';

const guide = (await readFiles(join(root, 'content/guide'))) ?? {};
const pages = Object.entries({
  ...guide,
  '../../README.md': await readFile(join(root, 'README.md'), 'utf8'),
});

test.each(pages)('%s names only files that exist', (page, text) => {
  const links = [...text.replaceAll(/`[^`\n]+`/g, '').matchAll(/\]\((?!https?:|#|\/)([^)#\s]+)[^)]*\)/g)].map(
    ([, link = '']) => join('content/guide', page, '..', link),
  );
  const prose = text.replace(/^```[\s\S]*?^```$/gm, '');
  const paths = [...prose.matchAll(/`((?:src|content|e2e|bench|katas|public|bin|\.github)\/[\w./-]*)`/g)];
  const named = [...links, ...paths.map(([, path = '']) => path)];
  // The reader creates `katas/bounded-queue/`.
  const missing = named.filter((path) => !existsSync(join(root, path)) && !path.includes('bounded-queue'));
  expect(missing).toEqual([]);
});

test('each example server configuration sets all the headers of `_headers`', () => {
  const { 'publishing.md': publishing = '' } = guide;
  const documented = [...publishing.matchAll(/^ +(?:add_header )?(Cross-[\w-]+) ([\w-]+)/gm)];
  const all = Object.entries(siteHeaders).map(([name, value]) => `${name}: ${value}`);
  expect(documented.map(([, name = '', value = '']) => `${name}: ${value}`)).toEqual([...all, ...all]);
});
