import { beforeAll, expect, it } from 'vitest';
import { coreState, passesCore } from '../../shared/domain/kata/core-tests.ts';
import { writeNodeEngine } from '../../runner/loaders/bundles/engine-bundle.ts';
import { compileModule } from '../compile/compile.ts';
import { createNodeRuntime } from '../runtimes/node/runtime.ts';
import { submitRequest } from '../verdict/requests.ts';
import { grade } from './grade.ts';
import type { Runtime } from './runtime.ts';

let runtime: Runtime;
beforeAll(async () => {
  runtime = createNodeRuntime(await writeNodeEngine());
});

const passes = `it('core', () => {});`;
const edge = (body: string, title = 'edge') => `it('${title}', { tags: ['edge'] }, () => { ${body} });`;

async function run(suites: string[], limits = { testMs: 400, suiteMs: 10_000, memoryMb: 128 }) {
  const stages = suites.map((suite, index) => ({
    id: `stage-${String(index)}`,
    path: `stage-${String(index)}.test.ts`,
    code: compileModule(`import { afterAll, describe, it } from 'vitest';\n${suite}`, 'suite.ts'),
  }));
  const report = await grade(submitRequest({ files: {}, stages, limits }), runtime);
  return { report, states: report.stages.map((stage) => `${stage.state}, core ${coreState(stage)}`) };
}

it('continues after a failed edge test, and stops after a failed core test @gate', async () => {
  const failsCore = `it('core', () => { throw new Error('no'); });`;
  const { report, states } = await run([
    passes + edge('throw new Error("no")'),
    failsCore + edge(''),
    passes,
  ]);
  expect(states).toEqual(['failed, core passed', 'failed, core failed', 'pending, core pending']);
  expect(passesCore(report)).toBe(false);
});

it('counts a submission that fails only edge tests as solved, but not as passed @gate', async () => {
  const { report } = await run([passes + edge('throw new Error("no")'), passes]);
  expect([report.state, passesCore(report)]).toEqual(['failed', true]);
});

it('runs core tests first, and passes the tag of a describe on to its tests @gate', async () => {
  const group = `describe('group', { tags: ['edge'] }, () => { it('inner', () => {}); });`;
  const { report } = await run([edge('') + group + passes]);
  expect(report.stages[0]?.tests.map(({ path, edge }) => [path.at(-1), edge])).toEqual([
    ['core', undefined],
    ['edge', true],
    ['inner', true],
  ]);
});

it.each([
  ['the last', edge('for (;;);')],
  ['an earlier', edge('for (;;);') + edge('', 'later')],
])('runs the next stage after an infinite loop in %s edge test @gate', async (_, tests) => {
  const { states } = await run([passes + tests, passes]);
  expect(states).toEqual(['failed, core passed', 'passed, core passed']);
});

it('passes the core if an edge test uses up the time of the stage @gate', async () => {
  const limits = { testMs: 60_000, suiteMs: 1_000, memoryMb: 128 };
  const { states } = await run([edge('for (;;);') + edge('', 'later') + passes, passes], limits);
  expect(states).toEqual(['failed, core passed', 'passed, core passed']);
});

it('stops after an infinite loop in a core test, even if the remaining tests pass @gate', async () => {
  const { states } = await run([`it('loops', () => { for (;;); });${passes}${edge('')}`, passes]);
  expect(states).toEqual(['failed, core failed', 'pending, core pending']);
});

it.each([
  ['has only edge tests', edge('')],
  ['fails outside its tests', `${passes}afterAll(() => { throw new Error('no'); });`],
])('does not let a failed stage that %s pass its core @gate', async (_, suite) => {
  const { states } = await run([suite + edge('throw new Error("no")', 'fails')]);
  expect(states).toEqual(['failed, core failed']);
});
