import { expect, test } from 'vitest';
import { newGlobals } from '../globals/globals-fixture.ts';

/** Every object that properties and prototypes lead to, with a path to it. It does not go on from those in `known`. */
function reachable(roots: object, known = new Map<object, string>()): Map<object, string> {
  const found = new Map([[roots, '']]);
  for (const [object, path] of found) {
    const members = Reflect.ownKeys(object).flatMap((key): [string, unknown][] => {
      const { value, get, set } = Reflect.getOwnPropertyDescriptor(object, key) ?? {};
      return [value, get, set].map((member) => [String(key), member]);
    });
    members.push(['__proto__', Object.getPrototypeOf(object)]);
    for (const [key, member] of members as [string, object][])
      if (Object(member) === member && !found.has(member) && !known.has(member))
        found.set(member, `${path}.${key}`);
  }
  return found;
}

test('whatever two processes share is frozen, or is a built-in that the sandbox freezes', () => {
  const one = newGlobals();
  const other = newGlobals();
  const ownNames = ['globalThis', 'crypto', 'console', 'performance', 'fetch', 'atob', 'btoa'];
  const names = Object.keys(one).filter((name) => !ownNames.includes(name));
  const builtIns = reachable([async () => undefined, ...names.map((name) => Reflect.get(globalThis, name))]);
  const ofOther = reachable(other, builtIns);
  const shared = [...reachable(one, builtIns)].filter(([object]) => ofOther.has(object));
  expect(shared.map(([, path]) => path)).toContain('.hashString');
  expect(shared.filter(([object]) => !Object.isFrozen(object)).map(([, path]) => path)).toEqual([]);
});

test('a queued microtask runs in order with those of promises', async () => {
  const order: string[] = [];
  newGlobals().queueMicrotask(() => order.push('queued'));
  order.push('at once');
  await Promise.resolve();
  expect(order).toEqual(['at once', 'queued']);
});

test('functions are instances of `Function`', () => {
  expect(() => undefined).toBeInstanceOf(newGlobals().Function);
});
