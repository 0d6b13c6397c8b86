import { join } from 'node:path';
import { expect, test } from 'vitest';
import { tempFolderForTest } from '../../testing/temp-folder.ts';
import { tinyKata, writeFiles } from '../katas/kata-fixture.ts';
import { loadKata } from '../katas/katas.ts';
import { bundleRun } from './run-bundle.ts';

async function bundle(run: string) {
  const dir = tempFolderForTest();
  const secret = 'export const Counter = "secret";';
  const files = { 'run.ts': run, 'solution/extra.ts': secret, 'core-solution/counter.ts': secret };
  await writeFiles(join(dir, 'tiny'), { ...tinyKata, ...files });
  return bundleRun(await loadKata(join(dir, 'tiny')));
}

const script = (from: string): string => `import { Counter } from './${from}.ts';
export const create = () => new Counter(0);
export const status = () => ({ role: 'counter' });
`;

test('the bundle imports the learner’s files instead of containing the solution', async () => {
  const { code, cluster } = await bundle(script('solution/counter'));
  expect(code).toContain('require("./counter.ts")');
  expect(code).not.toContain('#value');
  expect(cluster).toEqual({ nodes: ['n1', 'n2', 'n3', 'n4', 'n5'], examples: [] });
});

test.each([
  ['a file that only the solution has', script('solution/extra'), '`./extra.ts`, which does not exist'],
  ['another solution', script('core-solution/counter'), '`./core-solution/counter.ts`, which does not exist'],
  ['a missing export', 'export const create = () => ({});', '`status` must be an exported function'],
  ['too few nodes', `${script('solution/counter')}export const nodes = ['a'];`, 'must list five'],
])('%s is reported to the author', async (_, run, message) => {
  await expect(bundle(run)).rejects.toThrow(message);
});
