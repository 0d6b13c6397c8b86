import { expect, it, onTestFinished, vi } from 'vitest';
import { cachedPages } from './course-download.ts';

it('lists a saved page under its title as text, without the name of the course', async () => {
  const html = '<title>Locks &amp; leases: &quot;n &lt; 3&quot; isn&#39;t safe · A course</title>';
  const cache = {
    keys: async () => [{ url: 'https://course.example/lessons/a/b/' }],
    match: async () => new Response(html),
  };
  vi.stubGlobal('caches', { open: async () => cache });
  onTestFinished(() => void vi.unstubAllGlobals());
  expect(await cachedPages()).toEqual([
    { path: '/lessons/a/b/', title: `Locks & leases: "n < 3" isn't safe` },
  ]);
});
