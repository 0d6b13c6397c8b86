import { expect, it } from 'vitest';
import type { Failure } from '../../domain/report.ts';
import { isSameFailure } from './same-failure.ts';

const failure: Failure = {
  kind: 'assertion',
  message: "`id()` should not be `['x7', 0.5]`.",
  story: ['id()'],
};
const message = "`id()` should not be `['qq', -12]`.";

it.each([
  ['other values', { message }, true],
  ['another function', { message: message.replace('id', 'key') }, false],
  ['a later call', { message, story: ['id()', 'id()'] }, false],
  ['another replay', { message, trace: '{}' }, false],
])('compares a failure with %s', (_, changes, isSame) => {
  expect(isSameFailure(failure, { ...failure, ...changes })).toBe(isSame);
});
