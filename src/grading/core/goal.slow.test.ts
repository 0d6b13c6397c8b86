import { afterAll, expect, test } from 'vitest';
import { writeNodeEngine } from '../../loaders/bundles/engine-bundle.ts';
import {
  acceptsAll,
  check,
  experiment,
  solution,
  withModuleState,
} from '../../loaders/lessons/goal-fixture.ts';
import { createPool } from '../runtimes/node/pool.ts';
import { goalRunHtml, missedGoalText } from '../verdict/goal-verdict.ts';
import { goalSuite, runGoal } from './goal.ts';

const pool = createPool(await writeNodeEngine());
afterAll(() => pool.close());

async function run(answer: string, rest = experiment, signal?: AbortSignal) {
  const lines: string[] = [];
  const suite = goalSuite(check, ['isNew']);
  const result = await runGoal(`${answer}\n${rest}`, suite, pool, ({ text }) => lines.push(text), signal);
  return { ...result, lines, reason: missedGoalText(result) };
}

test('state in a module variable reaches neither the tests nor the next test', async () => {
  expect(await run(withModuleState)).toMatchObject({ isMet: true, lines: ['true false'], reason: '' });
});

test('a line at the top of the cell is printed once', async () => {
  const { lines } = await run(`console.log('top');\n${solution}`);
  expect(lines).toEqual(['top', 'true false']);
});

test.for([
  ['deleted', '', undefined],
  ['made to throw', "export const experiment = async () => { throw new Error('mine'); };", 'error'],
  ['made endless', 'export function experiment() { for (;;); }', 'timeout'],
])('a right answer passes after the experiment was %s', async ([, rest, kind]) => {
  const { isMet, failure } = await run(solution, rest);
  expect([isMet, failure?.kind]).toEqual([true, kind]);
});

test.for([
  [
    acceptsAll,
    /^Checked with a redelivery\.\nThe second answer should be `false`, not `true`\.\nA message must/,
  ],
  [solution.replace('export ', ''), /^`snippet.ts` must export `isNew`[^]*keyword `export`/],
  ["export function isNew() {\n  throw new Error('mine');\n}", /threw Error: mine \(line 2\)$/],
  ['export function isNew() { for (;;); }', /first delivery[^]*infinite loop/],
] as const)('%s is told what went wrong', async ([answer, reason]) => {
  expect(await run(answer)).toMatchObject({ isMet: false, reason: expect.stringMatching(reason) });
});

test('a syntax error has its line, and blames no test', async () => {
  const failure = { kind: 'syntax', location: { line: 2 } };
  expect(await run('\nexport const = 1;')).toMatchObject({ isMet: false, failure, reason: '' });
});

test('a stopped run meets no goal', async () => {
  expect(await run(solution, experiment, AbortSignal.abort())).toMatchObject({ isMet: false });
});

test('the reader’s values stay text', async () => {
  const html = goalRunHtml(await run("export const isNew = () => '<img>';"));
  expect(html).toContain('img');
  expect(html).not.toContain('<img');
});
