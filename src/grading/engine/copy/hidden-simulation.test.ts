import { expect, it } from 'vitest';
import { compileModule } from '../../compile/compile.ts';
import { environmentOf } from '../modules-fixture.ts';
import { runHiddenSimulation } from './hidden-simulation.ts';

const source = `import { describe, expect, it } from 'vitest';
  import { puppet, simulate } from 'lockstep/kit';
  describe('a cluster', () => {
    it('has the seed 7', { tags: ['edge'] }, () => {
      expect(simulate({ create: puppet }, { seed: 1, nodes: ['n1'], until: 0 }).schedule.seed).toBe(7);
    });
  });
  describe('', () => it('is plain', () => {}));`;
const suites = [{ id: 'stage', path: 'suite.ts', code: compileModule(source, 'suite.ts') }];
const run = (id: string, seed = 7): Promise<void> =>
  runHiddenSimulation(environmentOf({}), suites, id, { seed, nodes: ['n1'], until: 5 });

it('runs a hidden test on the learner’s schedule', async () => {
  await run('stage › a cluster › has the seed 7');
  await expect(run('stage › a cluster › has the seed 7', 8)).rejects.toThrow('expected 8 to be 7');
});

it.each([
  ['stage › is plain', 'does not take a schedule'],
  ['stage › is gone', 'no hidden test'],
  ['gone › is plain', 'no hidden test'],
])('says why it cannot run “%s”', async (id, cause) => {
  await expect(run(id)).rejects.toThrow(cause);
});
