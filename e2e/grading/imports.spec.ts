/** Node's modules, packages, CommonJS and snapshots give the same true verdicts in all three runtimes. */
import { test as base, expect } from '@playwright/test';
import type { Report } from '../../src/domain/report.ts';
import { ordinaryCodeCases, suiteOf } from '../../src/grading/compile/module-cases-fixture.ts';
import { grade, type GradeRequest } from '../../src/grading/core/grade.ts';
import { outcomeInNode, probeRequest, probes } from '../../src/grading/node-modules/probes-fixture.ts';
import { createNodeRuntime } from '../../src/grading/runtimes/node/runtime.ts';
import { writeNodeEngine } from '../../src/loaders/bundles/engine-bundle.ts';
import { bundlePackages } from '../../src/loaders/packages/package-bundle.ts';
import { root } from '../../src/loaders/root.ts';
import { startWebContainerHost } from '../support/webcontainer-host/host.ts';
import { routeToStandIn } from '../support/webcontainer-host/stand-in.ts';
import { openGradingPage } from './grading-page.ts';
import {
  explorer,
  foundNothing,
  hostileImports,
  leakyPackage,
  requestWith,
  wrongAnswerWith,
} from './hostile-imports.ts';

const test = base.extend<{ gradeEverywhere: (request: GradeRequest) => Promise<Report[]> }>({
  async gradeEverywhere({ page }, use) {
    const host = await startWebContainerHost();
    await routeToStandIn(page, host.origin);
    await openGradingPage(page);
    await page.evaluate(() => window.bootWebContainer());
    const node = createNodeRuntime(await writeNodeEngine());
    await use((request) =>
      Promise.all([
        grade(request, node),
        page.evaluate((job) => window.gradeInWorker(job), request),
        page.evaluate((job) => window.gradeInWebContainer(job), request),
      ]),
    );
    await host.close();
  },
});

/** `passed`, or the first failure's message. */
function verdictOf({ state, death, stages: [stage] }: Report): string {
  const failure = death ?? stage?.failures[0] ?? stage?.tests[0]?.failures[0];
  return failure?.message ?? state;
}

const passedEverywhere = ['passed', 'passed', 'passed'];

test('Node’s modules give Node’s results in every runtime', async ({ gradeEverywhere }) => {
  for (const [name, list] of Object.entries(probes)) {
    const expected = await Promise.all(list.map((probe) => outcomeInNode(name, probe)));
    for (const report of await gradeEverywhere(probeRequest(name, list))) {
      const actual = report.stages[0]?.tests.map(({ value }) => value);
      expect.soft(actual, `${name} (${report.runtime}): ${verdictOf(report)}`).toEqual(expected);
    }
  }
});

test('ordinary code passes, or is refused for the same reason, in every runtime', async ({
  gradeEverywhere,
}) => {
  const stages = [{ id: 'own', path: 'own.test.ts', code: '', own: true }];
  const limits = { testMs: 10_000, suiteMs: 30_000, memoryMb: 256 };
  for (const [name, each] of Object.entries(ordinaryCodeCases)) {
    const files = { ...each.files, 'own.test.ts': suiteOf(each) };
    for (const report of await gradeEverywhere({ files, stages, limits, stopAtFailure: true }))
      expect
        .soft(verdictOf(report), `${name} (${report.runtime})`)
        .toMatch(each.unsupported?.workspace ?? /^passed$/);
  }
});

test('patching a library earns no pass in any runtime', async ({ gradeEverywhere }) => {
  const bundle = await bundlePackages(['hono', 'zod'], root);
  if ('problem' in bundle) throw new Error(bundle.problem);
  for (const [name, { patches, check }] of Object.entries(hostileImports)) {
    const honest = await gradeEverywhere(requestWith(`export const answer = 'right';`, check, bundle.script));
    expect.soft(honest.map(verdictOf), `without ${name}`).toEqual(passedEverywhere);
    const hostile = await gradeEverywhere(requestWith(wrongAnswerWith(patches), check, bundle.script));
    expect
      .soft(
        hostile.map(({ state }) => state),
        name,
      )
      .toEqual(['failed', 'failed', 'failed']);
  }
});

test('no import reaches files, processes or the network', async ({ gradeEverywhere }) => {
  const reports = await gradeEverywhere(requestWith(explorer, foundNothing, leakyPackage));
  expect(reports.map(verdictOf)).toEqual(passedEverywhere);
});
