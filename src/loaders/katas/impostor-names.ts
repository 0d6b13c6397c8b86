import type { Files } from '../../domain/files.ts';
import type { Report } from '../../domain/report.ts';
import { grade } from '../../grading/core/grade.ts';
import { createNodeRuntime } from '../../grading/runtimes/node/runtime.ts';
import { writeNodeEngine } from '../bundles/engine-bundle.ts';
import type { LoadedKata } from './katas.ts';
import { folderError } from '../problems.ts';
import { bundleSuites } from '../bundles/suite-bundle.ts';
import { withPackages } from '../packages/package-bundle.ts';

/** Loads a kata's suites against `files`. The report lists the tests, none of which has run. */
export async function listTests(loaded: LoadedKata, files: Files): Promise<Report> {
  const request = { files, stages: await bundleSuites(loaded), limits: loaded.kata.limits };
  const runtime = await withPackages(createNodeRuntime(await writeNodeEngine()), loaded);
  return grade({ ...request, stopAtFailure: false, only: null }, runtime);
}

/**
 * The part of `kata check` that is fast enough for a build: loads the suites against the solution to collect the test
 * titles, and throws a `CourseError` if an impostor names a test that does not exist.
 */
export async function checkImpostorNames(loaded: LoadedKata): Promise<void> {
  const { kata, dir, solution, impostors } = loaded;
  const report = await listTests(loaded, solution);
  const hint = `Run \`npm run kata -- check ${kata.slug}\` for details.`;
  const emptyStage = report.stages.find(({ tests }) => tests.length === 0);
  if (report.death || emptyStage) {
    const reason = (report.death ?? emptyStage?.failures[0])?.message ?? 'no test was run';
    throw folderError(dir, [`Its suites do not run on the solution: ${reason}`], hint);
  }
  const titles = new Set(
    report.stages.flatMap(({ id, tests }) => tests.map(({ path }) => `${id} › ${path.join(' › ')}`)),
  );
  const problems = impostors
    .filter(({ stage, test }) => !titles.has(`${stage} › ${test}`))
    .map(
      ({ name, stage, test }) =>
        `\`impostors/${name}\` names the test \`${test}\`, which stage \`${stage}\` lacks.`,
    );
  if (problems.length > 0) throw folderError(dir, problems, hint);
}
