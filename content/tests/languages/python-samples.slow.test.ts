import { expect, it } from 'vitest';
import { writeFiles } from '../../../src/loaders/katas/kata-fixture.ts';
import { starterFolder } from '../../../src/loaders/katas/kata-project.ts';
import { loadKatas } from '../../../src/loaders/katas/katas.ts';
import { readPart } from '../../../src/loaders/katas/languages.ts';
import { hasPython } from '../../../src/loaders/katas/python-kata.ts';
import { requireToolchain } from '../../../src/local/languages/toolchain-fixture.ts';
import { runCommand } from '../../../src/testing/command-line.ts';
import { tempFolderForTest } from '../../../src/testing/temp-folder.ts';

const katas = (await loadKatas()).filter(hasPython);

it.for(katas)('pytest passes the samples in a solved folder of $kata.slug', async (loaded, context) => {
  requireToolchain('pytest', context);
  const dir = tempFolderForTest();
  await writeFiles(dir, await starterFolder(loaded, 'python'));
  await writeFiles(dir, await readPart(loaded, 'python', 'solution'));
  const { out } = await runCommand('pytest', ['--quiet', '--color=no'], { cwd: dir });
  expect(out).toMatch(/^\d+ passed in /m);
});
