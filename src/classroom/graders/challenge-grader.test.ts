import { expect, it } from 'vitest';
import { runHandlersInSandbox } from '../../grading/core/handler-run.ts';
import type { Runtime } from '../../grading/core/runtime.ts';
import { copyExample } from '../../loaders/challenges/challenge-fixture.ts';
import { loadChallenge, type LoadedChallenge } from '../../loaders/challenges/challenges.ts';
import { createChallengeGrader } from './challenge-grader.ts';

const broken: Runtime = { name: 'node', run: () => Promise.resolve({ how: 'died', reason: 'spawn EAGAIN' }) };
const graderOf = (loaded: LoadedChallenge, engine = 'one') =>
  createChallengeGrader(loaded, (run) => runHandlersInSandbox('', run, broken), engine);
const loadLikes = async (edits: Parameters<typeof copyExample>[0] = {}): Promise<LoadedChallenge> =>
  loadChallenge('likes', await copyExample(edits, 'handlers'));

it('blames a syntax error on the student, but not a sandbox that does not start', async () => {
  const loaded = await loadLikes();
  const grader = await graderOf(loaded);
  const grade = (handlers: string) =>
    grader.grade(
      { 'design.json': JSON.stringify({ parts: loaded.references[0]?.parts, handlers }) },
      () => false,
    );
  expect((await grade('export default {};'))?.death).toEqual({
    kind: 'crash',
    message: expect.stringContaining('spawn EAGAIN'),
  });
  const report = await grade('export default {{');
  expect([report?.state, report?.death]).toEqual(['failed', undefined]);
});

it('has another standard after a change to the workload or the sandbox', async () => {
  const loaded = await loadLikes();
  const edited = await loadLikes({ 'workload.ts': ['int(1, 50)', 'int(1, 60)'] });
  const graders = await Promise.all([
    graderOf(loaded),
    graderOf(await loadLikes()),
    graderOf(edited),
    graderOf(loaded, 'two'),
  ]);
  expect(graders.map(({ standard }) => standard === graders[0].standard)).toEqual([true, true, false, false]);
});
