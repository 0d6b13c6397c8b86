import { readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { hashedName } from '../bundles/hashed-name.ts';

/** What a kata's page fetches from beside it. All of it has to fit the page: its key, its brief, its commentary. */
const besidePage = ['suites.bin', 'live.js', 'solution.json', 'project.json'];

/** Whether a path of the built site is one of these files under its plain name, which no page asks for. */
export const isPlainKataFile = (path: string): boolean =>
  path.startsWith('katas/') && besidePage.some((name) => path.endsWith(`/${name}`));

/** Whether it is one of them with its hash. */
export const isHashedKataFile = (path: string): boolean => path.startsWith('_astro/kata--');

/**
 * Lets the katas' pages in the folder of a built site name copies of these files that have their hash in the name. A page then
 * gets those that it was built with or none, as with `hashed-files.ts`.
 */
export async function hashKataFiles(site: string): Promise<void> {
  const entries = await readdir(join(site, 'katas'), { withFileTypes: true }).catch(() => []);
  const slugs = entries.filter((entry) => entry.isDirectory()).map(({ name }) => name);
  await Promise.all(slugs.map((slug) => hashFilesOf(site, slug)));
}

async function hashFilesOf(site: string, slug: string): Promise<void> {
  const folder = join(site, 'katas', slug);
  const names = await readdir(folder);
  if (!names.includes('index.html')) return;
  let page = await readFile(join(folder, 'index.html'), 'utf8');
  for (const name of besidePage.filter((each) => names.includes(each))) {
    const content = await readFile(join(folder, name));
    const hashed = hashedName(`kata--${slug}-${name}`, content);
    await writeFile(join(site, hashed), content);
    page = page.replaceAll(`/katas/${slug}/${name}"`, `/${hashed}"`);
  }
  await writeFile(join(folder, 'index.html'), page);
}
