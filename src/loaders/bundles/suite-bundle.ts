import { importCandidates } from '../../grading/compile/import-paths.ts';
import type { StageSuite } from '../../grading/core/runtime.ts';
import { cachedInBuild } from '../build-cache.ts';
import { bundleKataCode } from './kata-bundle.ts';
import type { LoadedKata } from '../katas/katas.ts';

/** Bundles each hidden suite with its support files, in the order of the stages. Throws a `CourseError`. */
export const bundleSuites = cachedInBuild(async (kata: LoadedKata): Promise<StageSuite[]> => {
  const { stages } = kata.kata;
  const workspace = { ...kata.starter, ...kata.solution };
  const codes = await bundleKataCode(kata, {
    kind: 'suite',
    folder: 'hidden',
    entries: stages.map(({ suite }) => suite),
    builtins: ['vitest', 'lockstep/kit'],
    learnerPath: (path) =>
      importCandidates(path).some((file) => Object.hasOwn(workspace, file)) ? path : undefined,
  });
  return stages.map(({ id }, index) => ({
    id,
    path: `${id}.hidden.test.ts`,
    code: codes[index] as string,
  }));
});
