import { expect, it } from 'vitest';
import { isKnownFlag } from './tuning.ts';

it.each([
  ['--max-semi-space-size=2', true],
  ['--no-incremental-marking', true],
  ['--max-semi-space', false],
  ['--no-such-flag', false],
])('knows whether V8 has %s', (flag, isKnown) => {
  expect(isKnownFlag(flag)).toBe(isKnown);
});
