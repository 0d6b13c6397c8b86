import { expect, it } from 'vitest';
import { failuresIn } from '../../../src/checks/kata/rules/check-reports.ts';
import { grade } from '../../../src/grading/core/grade.ts';
import { pythonRequest } from '../../../src/grading/python/request.ts';
import { createNodeRuntime } from '../../../src/grading/runtimes/node/runtime.ts';
import { writeNodeEngine } from '../../../src/loaders/bundles/engine-bundle.ts';
import { writePythonPack } from '../../../src/loaders/bundles/python-pack.ts';
import { bundleSuites } from '../../../src/loaders/bundles/suite-bundle.ts';
import { loadKatas } from '../../../src/loaders/katas/katas.ts';
import { languageSolution } from '../../../src/loaders/katas/languages.ts';
import { hasPython, loadPythonKata } from '../../../src/loaders/katas/python-kata.ts';

const runtime = createNodeRuntime(await writeNodeEngine(), { pythonPack: await writePythonPack() });
const katas = await loadKatas();

for (const loaded of katas.filter(hasPython)) {
  const { kata } = loaded;
  it(`the Python solution of ${kata.slug} passes every stage`, { timeout: 600_000 }, async () => {
    const { starter } = await loadPythonKata(loaded);
    const reference = await languageSolution(loaded, 'python');
    const request = {
      files: { ...starter, ...reference?.solution },
      stages: await bundleSuites(loaded),
      // The challenges' references run beside these. `kata check` holds a solution to the real limits.
      limits: { ...kata.limits, testMs: 5 * kata.limits.testMs },
      // Each simulation and each property gets one seed. `kata check` runs all of them.
      seed: 1,
      stopAtFailure: false,
    };
    const report = await grade(pythonRequest(kata, loaded.starter, request, starter), runtime);
    expect(failuresIn(report)).toEqual([]);
    expect(report.stages.map(({ state }) => state)).toEqual(kata.stages.map(() => 'passed'));
  });
}
