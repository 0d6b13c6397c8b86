import { expect, it } from 'vitest';
import { checkChallengeLessons, formatChallengeMarks, type ChallengeSummary } from './challenge.ts';

it.each([
  [['stage:correct'], ''],
  [['stage:correct', 'solved'], 'solved'],
  [['solved', 'optimised'], 'solved and optimised'],
])('writes the marks %j as “%s”', (marks, text) => {
  expect(formatChallengeMarks(marks)).toBe(text);
});

it('rejects a challenge whose lesson is not written', () => {
  const challenge: ChallengeSummary = {
    slug: 'feed',
    title: '',
    summary: '',
    difficulty: 'easy',
    minutes: 5,
    lessons: ['a/one'],
  };
  expect(() => checkChallengeLessons([challenge], new Set(['a/one']))).not.toThrow();
  expect(() => checkChallengeLessons([challenge], new Set(['a/two']))).toThrow(/feed.*`a\/one`/);
});
