import { checkImpostorNames } from '../../loaders/katas/impostor-names.ts';
import type { LoadedKata } from '../../loaders/katas/katas.ts';
import { heed } from '../../loaders/problems.ts';
import { bundleScene } from '../../loaders/bundles/scene-bundle.ts';
import { bundleServer } from '../../loaders/bundles/server-bundle.ts';
import { bundleSuites } from '../../loaders/bundles/suite-bundle.ts';
import type { CheckCache } from '../cache.ts';

/** What a build would stop for in the code of katas, which `kata check` then proves. */
export async function checkKataBundles(
  katas: readonly LoadedKata[],
  { memoize }: CheckCache,
): Promise<string[]> {
  const problems: string[] = [];
  // One after the other: each has a watchdog, and all at once would slow each other down.
  for (const kata of katas) {
    await heed(problems, async () => {
      const suites = await bundleSuites(kata);
      if (kata.live) await bundleScene(kata);
      if (kata.requests) await bundleServer(kata);
      const { solution, impostors } = kata;
      await memoize([suites, solution, impostors], () => checkImpostorNames(kata).then(() => 'holds'));
    });
  }
  return problems;
}
