import { expect, it, vi } from 'vitest';
import { withMockHeadline } from './mock-headline.ts';

function failingMatcher(): never {
  throw Object.assign(new Error('no match'), { name: 'AssertionError' });
}

it.each<[string, unknown[], string]>([
  ['toHaveBeenNthCalledWith', [2, 'a'], "with `('a')` in call 2"],
  ['toHaveBeenLastCalledWith', [2, 'a'], "with `(2, 'a')` in its last call"],
  ['toHaveBeenCalledExactlyOnceWith', [2], 'once with `(2)`'],
])('says which call and arguments %s demands', (name, args, demand) => {
  const matcher = withMockHeadline(name, failingMatcher);
  const assertion = { __flags: { object: vi.fn() } };
  const headline = `The mock should be called ${demand}, but was called 0 times.`;
  expect(() => matcher.apply(assertion, args)).toThrow(expect.objectContaining({ headline }));
});
