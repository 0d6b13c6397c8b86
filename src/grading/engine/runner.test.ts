import { beforeEach, expect, it, type RunnerTestCase, type RunnerTestFile } from 'vitest';
import { edgeTag } from '../../shared/domain/kata/core-tests.ts';
import { simulate } from '../../kit/sim/world.ts';
import type { Env } from '../../kit/sim/node.ts';
import { testCase } from '../../kit/stories/test-case.ts';
import type { EngineEvent } from '../core/events.ts';
import type { Job } from '../core/runtime.ts';
import { createRunner, type StageRun } from './runner.ts';

beforeEach(() => {
  const outer = testCase.current;
  testCase.current = {};
  return () => {
    testCase.current = outer;
  };
});

const task = (name: string, fields: object = {}): RunnerTestCase =>
  ({ type: 'test', name, mode: 'run', meta: {}, result: { state: 'pass' }, ...fields }) as RunnerTestCase;
const failing = { result: { state: 'fail', errors: [{ name: 'Error', message: 'wrong' }] } };
const skipping = { meta: { skipReason: 'later' }, result: { state: 'skip' } };
const ownSuite = { id: 's', path: 's.test.ts', code: '', own: true };

/** Calls the runner's hooks as Vitest would for tests with these results. */
async function run(tasks: RunnerTestCase[], options: Partial<StageRun> = {}, job: Partial<Job> = {}) {
  const events: EngineEvent[] = [];
  const host = { emit: (event: EngineEvent) => events.push(event), settle: () => Promise.resolve() };
  const stage = {
    job: { decided: [], ...job },
    suite: { id: 's' },
    config: { experimental: {} },
    sources: {},
    unhandled: [],
    detailsOf: () => ({}),
    host,
    ...options,
  };
  const runner = createRunner(stage as StageRun);
  const suite = { type: 'suite', name: '', tasks };
  runner.onCollected([{ tasks: [suite] } as RunnerTestFile]);
  for (const each of suite.tasks) {
    await runner.onBeforeRunTask(each);
    if (each.mode === 'run') await runner.onAfterRunTask(each);
  }
  runner.reportRemaining();
  return {
    started: events.filter((event) => event.type === 'test-started').map(({ id }) => id.replace('s › ', '')),
    finished: events.filter((event) => event.type === 'test-finished'),
    passed: runner.hasPassedCore(),
  };
}

it('runs edge tests last, and passes the core without them', async () => {
  const tasks = [
    task('edge', { ...failing, tags: [edgeTag] }),
    task('out', { tags: [edgeTag, 'js'] }),
    task('a', { tags: ['js'] }),
    task('a'),
  ];
  expect(await run(tasks, { leftOutTag: 'js' })).toMatchObject({
    started: ['a', 'a #2', 'edge'],
    passed: true,
  });
  expect(await run([task('a', failing)])).toMatchObject({ passed: false });
});

it.each<[Partial<Job>, string[]]>([
  [{ only: 's › a' }, ['a']],
  [{ only: 's › b' }, ['b[1]', 'b[2]']],
  [{ only: 's › gone' }, ['a', 'b[1]', 'b[2]']],
  [{ only: null }, []],
  [{ decided: ['s › a'] }, ['b[1]', 'b[2]']],
])('with %o, starts %j', async (job, started) => {
  expect(await run([task('a'), task('b[1]'), task('b[2]')], {}, job)).toMatchObject({ started });
});

it.each<[string, object, Partial<StageRun>, object]>([
  ['a value', { meta: { value: '7' } }, {}, { outcome: 'passed', value: '7' }],
  [
    'an own test that skips itself',
    skipping,
    { suite: ownSuite },
    { outcome: 'skipped', skipReason: 'later' },
  ],
  ['a hidden test that skips itself', skipping, {}, { outcome: 'failed' }],
  ['a test that never ran', { mode: 'todo' }, {}, { outcome: 'skipped' }],
  ['an unhandled error', {}, { unhandled: [{ kind: 'unhandled', message: 'lost' }] }, { outcome: 'failed' }],
  ['a timeout', {}, { finishTest: () => [{ kind: 'timeout', message: 'slow' }] }, { outcome: 'timeout' }],
  ['the drafts of a failure', failing, { draftTests: () => ['draft'] }, { value: '["draft"]' }],
  [
    'a missing export first',
    failing,
    { missingExport: new Error('no Cache') },
    { failures: [{ rootCause: true }, { kind: 'error' }] },
  ],
])('reports %s', async (_, fields, options, event) => {
  expect(await run([task('a', fields)], options)).toMatchObject({ finished: [event] });
});

it.each([
  { job: { stopAtFailure: true }, tags: [], count: 1 },
  { job: { stopAtFailure: false }, tags: [], count: 2 },
  { job: { stopAtFailure: true, everyStage: true }, tags: [], count: 2 },
  { job: { stopAtFailure: true }, tags: [edgeTag], count: 2 },
])('finishes $count of 2 tests after a message loop', async ({ job, tags, count }) => {
  const create = (env: Env) => ({ start: () => env.send('n1', 0), receive: () => env.send('n1', 0) });
  const startTest = (): void =>
    void simulate({ create, budget: 9 }, { seed: 1, nodes: ['n1'], until: 9_000 });
  const tasks = [task('a', { ...failing, tags }), task('b', { ...failing, tags })];
  const { finished } = await run(tasks, { startTest }, job);
  expect(finished).toHaveLength(count);
  expect(finished[0]?.failures).toMatchObject([{ rootCause: true, isCrash: true }]);
});
