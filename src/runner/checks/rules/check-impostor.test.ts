import { expect, it } from 'vitest';
import { failure, report, stage, trial } from '../trial-fixture.ts';
import {
  checkImpostor,
  checkLaterStages,
  checkExplanations,
  checkDetectionRate,
  checkHeadline,
} from './check-impostor.ts';

const claim = { stage: 'bound', test: 'full › refuses an item' };
const solution = report([
  stage('order', { 'keeps order': 'passed' }),
  stage('bound', { 'full › refuses an item': 'passed', 'full › keeps its size': 'passed' }),
]);
const order = stage('order', { 'keeps order': 'passed' });
const check = (...bound: Parameters<typeof stage>[1][]) =>
  checkImpostor(
    claim,
    solution,
    bound.map((tests) => trial([order, stage('bound', tests)])),
  );

it('accepts an impostor that the named test catches, by failing or by running out of time', () => {
  expect(check({ 'full › refuses an item': 'failed' }, { 'full › refuses an item': 'timeout' })).toEqual([]);
});

it('rejects an impostor that another test catches, and names that test', () => {
  const [problem] = check({ 'full › refuses an item': 'passed', 'full › keeps its size': 'failed' });
  expect(problem).toBe(
    'passed in `full › refuses an item`, which should catch it: the tests that catch it are `full › keeps its size`',
  );
});

it('requires the test of a stage solution’s impostor to be the failure that is shown first', () => {
  const checkOrder = (tests: Parameters<typeof stage>[1]) =>
    checkImpostor(claim, solution, [
      trial([order, stage('bound', tests)], { coreOnly: true, checksLead: true }),
    ]);
  expect(checkOrder({ [claim.test]: 'failed', 'full › keeps its size': 'failed' })).toEqual([]);
  expect(checkOrder({ 'full › keeps its size': 'failed', [claim.test]: 'failed' })).toEqual([
    expect.stringContaining('a learner first sees `full › keeps its size`'),
  ]);
  expect(checkOrder({ 'full › keeps its size': 'failed', [claim.test]: 'passed' })).toEqual([
    expect.stringContaining('which should catch it'),
  ]);
});

it('does not take the failure of a stage solution’s impostor for that of a later stage', () => {
  const caught = trial([stage('bound', { [claim.test]: 'failed' })], { coreOnly: true, checksLead: true });
  expect(checkLaterStages(caught)).toEqual([]);
});

it('rejects an impostor that no test catches, and one that crashes the engine', () => {
  expect(check({ 'full › refuses an item': 'passed' })[0]).toContain('no test of the stage catches it');
  const failures = [failure({ kind: 'crash', message: 'out of memory' })];
  expect(check({ 'full › refuses an item': { outcome: 'crashed', failures } })).toEqual([
    'crashed in `full › refuses an item`, which should catch it: out of memory',
  ]);
});

it('rejects an impostor that only some runs catch', () => {
  expect(check({ 'full › refuses an item': 'failed' }, { 'full › refuses an item': 'passed' })).toHaveLength(
    1,
  );
});

it('rejects an impostor that an earlier stage catches already', () => {
  const early = trial([
    stage('order', { 'keeps order': 'failed' }),
    stage('bound', { [claim.test]: 'failed' }),
  ]);
  expect(checkImpostor(claim, solution, [early])).toEqual([
    'already fails stage `order`, in `keeps order`: name that stage, or make the mistake subtler',
  ]);
});

it('rejects an impostor whose stage cannot be loaded, or whose run never starts', () => {
  const broken = stage('bound', {}, { failures: [failure({ message: 'Counter is not exported' })] });
  expect(checkImpostor(claim, solution, [trial([order, broken])])[0]).toContain('Counter is not exported');
  const death = { state: 'failed', death: failure({ message: 'Not valid.' }) } as const;
  expect(checkImpostor(claim, solution, [trial([], {}, death)])).toEqual(['could not be graded: Not valid.']);
  expect(checkImpostor(claim, solution, [])).toEqual(['the impostor was not run']);
});

it('suggests similar titles for an unknown test, or names the stage that has it', () => {
  const unknown = (test: string) => checkImpostor({ ...claim, test }, solution, [])[0];
  expect(unknown('full › refuses items')).toBe(
    'stage `bound` has no test `full › refuses items`: did you mean `full › refuses an item`, `full › keeps its size`?',
  );
  expect(unknown('keeps order')).toBe('`keeps order` is a test of stage `order`, not of `bound`');
});

it.each([
  ['no why', { why: undefined }, 'no `why`'],
  ['a blank why', { why: ' ' }, 'no `why`'],
  ['neither story nor values', { story: undefined }, 'neither a story nor expected and received'],
  ['an empty story', { story: [] }, 'neither a story nor expected and received'],
])('rejects a failure with %s', (_, change, lack) => {
  const test = { outcome: 'failed', failures: [failure(change)] } as const;
  expect(checkExplanations('impostors/fifo', report([stage('order', { 'keeps order': test })]))).toEqual([
    `stage \`order\`, \`keeps order\` fails for \`impostors/fifo\` with ${lack}: wrap it in the kit’s \`story\` or \`property\``,
  ]);
});

it('accepts a failure with a reason and a story or values, and any timeout', () => {
  const tests = {
    story: { outcome: 'failed', failures: [failure()] },
    values: { outcome: 'failed', failures: [failure({ story: undefined, expected: '1' })] },
    loop: { outcome: 'timeout', failures: [failure({ kind: 'timeout', story: undefined })] },
  } as const;
  expect(checkExplanations('impostors/fifo', report([stage('order', tests)]))).toEqual([]);
});

const after = (run: number, runs = 300) => ({
  outcome: 'failed' as const,
  failures: [failure({ shareOfRuns: run / runs })],
});
const impostor = { name: 'two-leaders', stage: 'chaos' };

it('requires random runs to catch an impostor within their first third', () => {
  const late = { one: after(200), two: after(150), three: 'passed' as const };
  expect(checkDetectionRate(impostor, report([stage('chaos', late)]))).toEqual([
    '`two-leaders` is caught only after 50 % of all random runs: generate such cases more often, or add a scripted test',
  ]);
  expect(checkDetectionRate(impostor, report([stage('chaos', { ...late, three: after(100) })]))).toEqual([]);
  expect(checkDetectionRate(impostor, report([stage('chaos', { ...late, scripted: 'failed' })]))).toEqual([]);
});

it.each([
  [{ message: 'It should be `1`, not `2`.', lacksSubject: true }, 1],
  [{ message: 'expected 1 to satisfy [Function]' }, 1],
  [{ message: 'The second item in the log should be `1`, not `2`.' }, 0],
] as const)('finds a headline without a subject: %j', (fields, count) => {
  const test = { outcome: 'failed', failures: [failure(fields)] } as const;
  expect(
    checkHeadline({ ...claim, name: 'fifo' }, report([stage('bound', { [claim.test]: test })])),
  ).toHaveLength(count);
});

it('rejects a core test of a later stage that catches an edge impostor', () => {
  const lax = { stage: 'order', test: 'rejects NaN', kind: 'edge' } as const;
  const reference = report([stage('order', { 'rejects NaN': { outcome: 'passed', edge: true } })]);
  const caught = trial([stage('order', { 'rejects NaN': { outcome: 'failed', edge: true } })]);
  const later = (outcome: 'passed' | 'failed') =>
    trial([stage('bound', { 'is full': outcome })], { coreOnly: true });
  expect(checkImpostor(lax, reference, [caught, later('failed')])).toEqual([]);
  expect([caught, later('passed'), later('failed')].map(checkLaterStages)).toEqual([
    [],
    [],
    [expect.stringContaining('fails the core of stage `bound`, in `is full`')],
  ]);
});
