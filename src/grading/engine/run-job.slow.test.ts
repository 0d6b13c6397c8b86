import { expect, test } from 'vitest';
import { writeNodeEngine } from '../../loaders/bundles/engine-bundle.ts';
import { grade } from '../core/grade.ts';
import { createNodeRuntime } from '../runtimes/node/runtime.ts';

test('a confined test that restarts its time limit outlasts it, until it stops doing so', async () => {
  // The limit is 6 s on the slowest machine. The first test ends when it has outlasted that.
  const code = `const { restartTimeLimit } = require('lockstep/confined');
const { it } = require('vitest');
it('works', () => { for (const end = performance.now() + 6500; performance.now() < end; ) restartTimeLimit(); });
it('loops', () => { restartTimeLimit(); for (;;); });`;
  const stages = [{ id: 'a', path: 'a.test.ts', code }];
  const limits = { testMs: 1_000, suiteMs: 60_000, memoryMb: 256 };
  const runtime = createNodeRuntime(await writeNodeEngine());
  const report = await grade({ files: {}, stages, limits, stopAtFailure: true, confined: true }, runtime);
  expect(report.stages[0]?.tests.map(({ outcome }) => outcome)).toEqual(['passed', 'timeout']);
});
