import { expect, it, onTestFinished } from 'vitest';
import { missingMembers, standInClass } from './members.ts';

it('forwards an attribute, and notes only the members that are missing', () => {
  onTestFinished(() => missingMembers.clear());
  const Cache = standInClass(['Cache', [], ['size']], (_, member) => `the ${member}`);
  expect(Reflect.get(new Cache(), 'size')).toBe('the size');
  for (const key of ['peek', 'toString', Symbol.iterator]) Reflect.get(new Cache(), key);
  expect([...missingMembers]).toEqual([['peek', 'Cache']]);
});
