import { expect, test } from 'vitest';
import { importImpostor } from '../../../src/loaders/katas/impostor-module.ts';
import { play } from '../scene.ts';
import { ask, type Code } from './ask.ts';
import { findFlaw, rightHits } from './judge.ts';
import { machines } from './pages.ts';

const pages = machines.flat();
const queries = [
  'gift card',
  '"gift card"',
  'card OR refund',
  'refund order',
  'order -late',
  '"a gift" OR -card',
  'unicorn',
];

test.each(queries)(
  'the solution has no flaw for %s, on one machine, on three, and without a slow one',
  async (query) => {
    for (const slow of [[], [1], [0, 2]]) {
      const trace = await play({ query, isDivided: true, slow });
      expect([trace.flaw, trace.broken, trace.isPartial]).toEqual([undefined, undefined, slow.length > 0]);
    }
    const one = await play({ query, isDivided: false, slow: [] });
    expect(one.flaw).toBe(undefined);
    expect(await play({ query, isDivided: true, slow: [] })).toEqual(one);
  },
);

test('the judge names the first difference from the right answer', () => {
  const right = rightHits(pages, 'late');
  const judge = (hits: typeof right, isPartial = false) =>
    findFlaw({ hits, isPartial }, pages, 'late', false);
  expect(right.map(({ id }) => id)).toEqual(['I', 'L']);
  expect(judge(right)).toBe(undefined);
  expect(judge(right.slice(1))).toBe('Page I should be found, and is not.');
  expect(judge([...right, { id: 'A', score: 0 }])).toBe('Page A should not be found.');
  expect(judge([...right, ...right])).toBe('Page I is there twice.');
  expect(judge([...right].reverse())).toBe('Page I should have place 1, and has 2.');
  expect(judge(right.map(({ id }) => ({ id, score: 1 })))).toContain(
    'The order is right, but page I should have the score',
  );
  expect(judge(right, true)).toContain('says that one is missing');
});

test.each([
  ['local-frequencies', 'card OR refund', 'should have place'],
  ['a-phrase-is-its-words', '"gift card"', 'Page F should not be found.'],
  ['excludes-each-word-of-a-phrase', 'card -"gift card"', 'Page G should be found, and is not.'],
  ['counts-mentions', 'card', 'should have'],
])('`%s` is seen to go wrong when asked for %s', async (name, query, words) => {
  const code = await importImpostor<Code>('search-index', name);
  expect((await ask(code, { query, isDivided: true, slow: [] })).flaw).toContain(words);
});

test('what the code throws is said', async () => {
  const { Index } = await importImpostor<Code>('search-index', 'counts-mentions');
  const searchAll = () => Promise.reject(new Error('mine'));
  const trace = await ask({ Index, searchAll }, { query: 'card', isDivided: true, slow: [] });
  expect(trace).toEqual({ hits: [], isPartial: false, broken: 'Error: mine' });
});
