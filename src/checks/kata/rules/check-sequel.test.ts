import { expect, it } from 'vitest';
import { findDrift } from './check-sequel.ts';

const follows = { kata: 'engine', files: ['engine.ts'] };

it('wants a kata to begin with the solution of the one that it goes on from', () => {
  const same = { 'engine.ts': 'ours', 'car.ts': 'other' };
  expect(findDrift({ starter: same, solution: same }, follows, { 'engine.ts': 'ours' })).toEqual([]);
  expect(
    findDrift({ starter: { 'engine.ts': 'old' }, solution: same }, follows, { 'engine.ts': 'ours' }),
  ).toEqual(['`starter/engine.ts` is not the one in the solution of `engine`: copy that']);
  expect(findDrift({ starter: {}, solution: {} }, follows, {})).toHaveLength(2);
});
