import { globSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fingerprint } from '../../domain/fingerprint.ts';
import type { Challenge, Scenario } from '../../lab/challenge/schema.ts';
import { cachedInBuild } from '../build-cache.ts';
import { root } from '../root.ts';

/** All that decides what a verdict says, and in which shape it is stored. */
const judgeSources = [
  'src/lab/{challenge,engine,handlers,model}/**/*.ts',
  'src/client/lab/challenge/stored-verdict.ts',
];

const fingerprintSources = cachedInBuild(async (folder: string): Promise<string> => {
  const paths = globSync(judgeSources, { cwd: folder, exclude: ['**/*.test.ts', '**/*-fixture.ts'] });
  const sources: Record<string, string> = {};
  for (const path of paths) sources[path] = await readFile(join(folder, path), 'utf8');
  return fingerprint(sources);
});

/**
 * Identifies a challenge together with the simulator. A page shows a stored verdict only if this is unchanged, so the
 * types of a result can change without a migration, and without a version number that someone must remember.
 */
export async function judgeIdOf(
  challenge: Challenge,
  scenarios: readonly Scenario[],
  folder: string = root,
): Promise<string> {
  return fingerprint({
    rules: JSON.stringify({ challenge, scenarios }),
    simulator: await fingerprintSources(folder),
  });
}
