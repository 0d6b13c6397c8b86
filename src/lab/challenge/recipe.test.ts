import { expect, it } from 'vitest';
import type { RecordedHistory } from '../model/handler-findings.ts';
import { challengeWithHandlers, scenario } from './challenge-fixture.ts';
import { recipeOf } from './recipe.ts';

const submitted = { parts: { users: { calls: [{ to: 'api' }] }, api: {} }, handlers: 'the submission' };
const history: RecordedHistory = { story: 'A race', order: 'written', faults: [] };

it.each([
  [undefined, false, 'the submission'],
  ['released', false, 'the submission'],
  ['released', true, undefined],
  ['open', false, undefined],
  ['open', true, undefined],
] as const)('with `assignment: %s` and `private: %s`, repeats %s', (assignment, isPrivate, handlers) => {
  const challenge = { ...challengeWithHandlers(), assignment };
  const traffic = scenario('peak', { private: isPrivate });
  const search = { ...traffic, explore: { pauseMs: 100 } };
  expect(recipeOf(challenge, submitted, traffic, undefined)?.program?.handlers).toBe(handlers);
  expect(recipeOf(challenge, submitted, search, history)?.program?.handlers).toBe(handlers);
  expect(recipeOf(challenge, submitted, search, undefined)).toBeUndefined();
});
