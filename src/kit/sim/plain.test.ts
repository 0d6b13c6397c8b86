import { expect, it } from 'vitest';
import { copyPlain, samePlain } from './plain.ts';

it('deep-copies plain data, and rejects anything else', () => {
  const value = JSON.parse(
    '{ "a": [1, { "b": null }], "__proto__": { "c": "x" }, "constructor": true }',
  ) as object;
  const copy = copyPlain(value, 'it') as { a: unknown[] };
  expect(JSON.stringify(copy)).toBe(JSON.stringify(value));
  expect(Object.getPrototypeOf(copy)).toBe(Object.prototype);
  expect(copy.a).not.toBe((value as { a: unknown[] }).a);
  class Vote {
    term = 1;
    get late() {
      return true;
    }
  }
  expect(copyPlain(new Vote(), 'it')).toEqual({ term: 1 });
  const wide = new Proxy([], { get: (_, key) => (key === 'length' ? 2 ** 32 - 1 : 1) });
  const bad = [
    NaN,
    Infinity,
    1n,
    Symbol('s'),
    undefined,
    [undefined],
    () => 1,
    new Date(0),
    new Set(),
    new Error(),
    wide,
  ];
  for (const item of [...bad, { [Symbol('s')]: {} }]) expect(() => copyPlain(item, 'it')).toThrow(/^it /);
});

it('compares plain data by value', () => {
  const value = { a: [1, { b: null }], c: 'x' };
  expect(samePlain(value, { c: 'x', a: [1, { b: null }] })).toBe(true);
  for (const other of [
    { a: [1, { b: null }] },
    { ...value, a: [1, { b: 0 }] },
    { ...value, d: 1 },
    [],
    null,
    'x',
  ])
    expect(samePlain(value, other)).toBe(false);
  expect(samePlain([], {})).toBe(false);
});
