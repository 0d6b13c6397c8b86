import { join } from 'node:path';
import { writeFiles } from './kata-fixture.ts';
import { katasDir, loadKata } from './katas.ts';
import { courseRoot } from '../root.ts';

/** What the entry of an impostor exports, for tests that play with one: its files are written to `.cache` first. */
export async function importImpostor<T>(slug: string, name: string): Promise<T> {
  const { kata, impostors } = await loadKata(join(katasDir, slug));
  const impostor = impostors.find((one) => one.name === name);
  if (!impostor) throw new Error(`\`${slug}\` has no impostor \`${name}\`.`);
  const folder = join(courseRoot, '.cache/impostors', slug, name);
  await writeFiles(folder, impostor.files);
  return (await import(/* @vite-ignore */ join(folder, kata.entry))) as T;
}
