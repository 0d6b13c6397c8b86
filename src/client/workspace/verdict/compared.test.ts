import { expect, it } from 'vitest';
import { comparedFiles } from './compared.ts';

it('lists what differs, with what is on one side only, and leaves out what is alike', () => {
  const mine = { 'ring.ts': 'mine', 'hash.ts': 'given' };
  const theirs = { 'ring.ts': 'theirs', 'hash.ts': 'given', 'point.ts': 'new' };
  expect(comparedFiles(mine, theirs)).toEqual([
    { path: 'point.ts', before: '', after: 'new' },
    { path: 'ring.ts', before: 'mine', after: 'theirs' },
  ]);
  expect(comparedFiles(mine, mine)).toEqual([]);
});
