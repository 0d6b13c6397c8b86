import { join } from 'node:path';
import type { Kata } from '../domain/kata/kata.ts';
import type { DesignFile } from '../lab/model/design.ts';
import { cachedInBuild } from './build-cache.ts';
import { contentDir } from './course-files.ts';
import { readDesigns } from './design-files.ts';
import { list } from './files/folder.ts';
import { loadKatas, listKatas } from './katas/katas.ts';

/** A place that the header leads to; `isThere` says whether the course has something for it. */
export interface SitePlace {
  href: string;
  name: string;
  isThere: boolean;
}

/** The places of the site, in the order of the header. */
export const sitePlaces = cachedInBuild(async (): Promise<SitePlace[]> => {
  const hasFiles = async (folder: string): Promise<boolean> =>
    ((await list(join(contentDir, folder)))?.files.length ?? 0) > 0;
  return [
    { href: '/lessons/', name: 'Lessons', isThere: true },
    { href: '/katas/', name: 'Katas', isThere: (await listKatas()).length > 0 },
    { href: '/lab/', name: 'Lab', isThere: await hasFiles('designs') },
    { href: '/cards/', name: 'Cards', isThere: true },
    { href: '/glossary/', name: 'Glossary', isThere: await hasFiles('glossary') },
  ];
});

/** The answer for a page that the course has nothing for: a build leaves it out, as it would not if it were an error. */
export const leftOut = (): Response => new Response(null, { status: import.meta.env.PROD ? 204 : 404 });

/** The design whose service is a kata's server, if the course has one: they share their name. */
export async function builtSystem(): Promise<{ kata: Kata; file: DesignFile } | undefined> {
  const designs = await readDesigns();
  const systems = (await loadKatas()).flatMap(({ kata, requests }) => {
    const file = designs.get(kata.slug);
    return file && requests ? [{ kata, file }] : [];
  });
  return systems[0];
}
