import { join } from 'node:path';
import { expect, it } from 'vitest';
import { readFiles } from '../loaders/files/folder.ts';
import { loadKata } from '../loaders/katas/katas.ts';
import { tempFolderForFile } from '../testing/temp-folder.ts';
import { newKata } from './new-kata.ts';

const temp = tempFolderForFile();

it('replaces the template’s name with the slug in files, imports and kata.json', async () => {
  await newKata(temp, 'hash-ring');
  const { kata, starter } = await loadKata(join(temp, 'hash-ring'));
  expect(kata).toMatchObject({ slug: 'hash-ring', entry: 'hash-ring.ts' });
  expect(Object.keys(starter)).toEqual(['hash-ring.ts']);
  const files = Object.entries((await readFiles(join(temp, 'hash-ring'))) ?? {}).flat();
  expect(files.filter((text) => text.includes('template'))).toEqual([]);
  expect(files.filter((text) => text.includes('../../katas'))).toEqual([]);
});

it('rejects a folder that already exists', async () => {
  await newKata(temp, 'mine');
  await expect(newKata(temp, 'mine')).rejects.toMatchObject({ name: 'CourseError' });
});

it.each(['Hash', 'a_b', '../up', 'a--b', ''])('rejects the slug `%s`', async (slug) => {
  await expect(newKata(temp, slug)).rejects.toMatchObject({ name: 'CourseError' });
});
