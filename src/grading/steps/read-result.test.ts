import { expect, it } from 'vitest';
import { readResult } from './read-result.ts';

const frame = { id: 1, name: 'f', file: 'a.ts', line: 1, variables: [['a', { ref: 1 }]] };
const step = {
  kind: 'line',
  call: 0,
  stack: [frame],
  objects: { 1: { kind: 'set', name: '', entries: [] } },
};

const resultWith = (change: object): object => ({
  recording: { calls: [{ text: 'f()', number: 0 }], callCount: 1, steps: [{ ...step, ...change }] },
});

it('accepts a consistent recording', () => {
  expect(readResult(JSON.stringify(resultWith({})))).toEqual(resultWith({}));
});

it.each([{ call: 1 }, { objects: {} }, { stack: [] }, { result: 5 }, { stack: null }])(
  'rejects a step with %j',
  (change) => {
    expect(readResult(JSON.stringify(resultWith(change)))).toBeUndefined();
  },
);
