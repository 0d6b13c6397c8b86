import { join } from 'node:path';
import { expect, it } from 'vitest';
import { tempFolderForTest } from '../../testing/temp-folder.ts';
import { checkImpostorNames } from './impostor-names.ts';
import { tinyKata, writeFiles } from './kata-fixture.ts';
import { loadKata } from './katas.ts';

const load = async () => {
  const dir = join(tempFolderForTest(), 'tiny');
  await writeFiles(dir, tinyKata);
  return loadKata(dir);
};

it('accepts a kata whose impostors name tests that exist', async () => {
  await expect(checkImpostorNames(await load())).resolves.toBeUndefined();
});

it('reports the impostor and the test if the test does not exist', async () => {
  const kata = await load();
  const impostors = kata.impostors.map((impostor) => ({ ...impostor, test: 'counts to ten' }));
  await expect(checkImpostorNames({ ...kata, impostors })).rejects.toThrow(
    /`impostors\/[\w-]+` names the test `counts to ten`, which stage `\w+` lacks/,
  );
});
