import { expect, it } from 'vitest';
import { findTests } from './find-tests.ts';

it('names tests as reports do, and skips computed titles', () => {
  const text = `it('a', () => {});
describe("cache", () => {
  test('a', () => {
    const it = 'not a test';
  });
  it('a', () => {});
  it(\`\${n} times\`, () => {});
});
it.only('b', () => {});`;
  expect(findTests(text)).toEqual([
    { line: 1, name: 'a' },
    { line: 3, name: 'cache › a' },
    { line: 6, name: 'cache › a #2' },
    { line: 9, name: 'b' },
  ]);
});
