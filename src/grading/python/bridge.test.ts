import { expect, it, vi } from 'vitest';
import { Bridge, type Send } from './bridge.ts';

const replying = (...reply: unknown[]): Bridge => new Bridge(() => JSON.stringify(reply));

it.each([
  [{ record: { a: null, b: { null: 0 } } }, { a: undefined, b: null }],
  [{ map: [[1, { set: [2] }]] }, new Map([[1, new Set([2])]])],
  [{ plain: [['a', { float: '-Infinity' }]] }, { a: -Infinity }],
  [{ bytes: [7] }, Uint8Array.of(7)],
])('reads the result %j', (wire, value) => {
  expect(replying(false, wire).control('get')).toEqual(value);
});

it('sends simple arguments bare, and others as JSON', () => {
  const send = vi.fn<Send>(() => 5n);
  const bridge = new Bridge(send);
  expect(bridge.control('put', 1, 'a', true)).toBe(5);
  expect(send).toHaveBeenCalledWith(0, 'put', undefined, 1, 'a', true);
  bridge.control('put', NaN, 2n, new Set(['a']), { b: 1 }, new Date(0), undefined);
  const values = [
    { float: 'NaN' },
    { int: '2' },
    { set: ['a'] },
    { plain: [1, ['b'], [1]] },
    { object: 2 },
    null,
  ];
  expect(send).toHaveBeenLastCalledWith(0, 'put', JSON.stringify([values, 5, []]));
});

it('changes an argument in place, even if the call raises', () => {
  const items = [1, 2, 3];
  expect(() => replying(true, 'failed', [], [[9]]).control('trim', items)).toThrow('failed');
  expect(items).toEqual([9]);
});

it('keeps a callback until Python has dropped every reference', () => {
  const bridge = replying(false, null, [1]);
  bridge.control('keep', Math.abs, Math.abs);
  expect(bridge.answer(1, 0, '[[-4],[]]')).toBe(4);
  expect(bridge.answer(1, 0, '["name",[1]]')).toBe('[false,"abs"]');
  expect(bridge.valueOf(1)).toBeUndefined();
});
