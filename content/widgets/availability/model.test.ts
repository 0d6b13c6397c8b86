import { expect, test } from 'vitest';
import { downtime, inSeries, knobs, upOf, type Part } from './model.ts';
import { blamed, kept } from './say.ts';

const part = (up: number, copies = 1): Part => ({ name: 'part', up, copies });

test('five components at 99.95 % in series are down 21.9 hours a year, and one alone 4.4 hours', () => {
  const five = inSeries(Array.from({ length: 5 }, () => part(99.95)));
  expect(five * 100).toBeCloseTo(99.75, 2);
  expect(downtime(five).year / 3600).toBeCloseTo(21.9, 1);
  expect(downtime(upOf(part(99.95))).year / 3600).toBeCloseTo(4.4, 1);
});

test('availabilities multiply in series, and unavailabilities multiply in parallel', () => {
  expect(inSeries([part(99.9), part(99.9)]) * 100).toBeCloseTo(99.8, 3);
  expect(upOf(part(99.9, 2)) * 100).toBeCloseTo(99.9999, 6);
});

test('with 10 % correlated downtime, a second replica removes 90 % of downtime and a third almost none', () => {
  const hours = (copies: number) => downtime(upOf(part(99.5, copies), 10)).year / 3600;
  expect([1, 2, 3].map((copies) => Number(hours(copies).toFixed(1)))).toEqual([43.8, 4.6, 4.4]);
  for (const shared of [0, 10, 100]) expect(upOf(part(99.5), shared)).toBeCloseTo(0.995, 12);
  expect(upOf(part(99.5, 3), 100)).toBeCloseTo(0.995, 12);
});

test('three nines are 8.8 hours a year, 44 minutes a month and 86 seconds a day', () => {
  const { year, month, day } = downtime(0.999);
  expect([year / 3600, month / 60, day].map(Math.round)).toEqual([9, 44, 86]);
});

test('components round-trip through a link, and invalid values are rejected', () => {
  expect(knobs.parts.tell([part(99.95), part(99.5, 2)])).toBe('99.95+99.5x2');
  expect(knobs.parts.read('99.95+99.5x2')?.map((one) => upOf(one))).toEqual([
    upOf(part(99.95)),
    upOf(part(99.5, 2)),
  ]);
  for (const wrong of ['', '99.9+', '101', '99.9x4', '1', '99.9+99.9+99.9+99.9+99.9+99.9+99.9'])
    expect(knobs.parts.read(wrong), wrong).toBe(undefined);
});

test('components with equal shares of the downtime are all named, however small the shares', () => {
  const named = (name: string, up: number, copies = 1): Part => ({ name, up, copies });
  const same = 'Every part causes the same share of the downtime.';
  expect(blamed([named('a', 99.95), named('b', 99.95)], 0)).toBe(same);
  expect(blamed([named('a', 99, 2), named('b', 99.99)], 0)).toBe(same);
  expect(blamed([named('a', 99.9, 3), named('b', 99.99, 3)], 0)).toContain('99.9\u00a0%, is due to “a”');
  expect(blamed([named('a', 99, 2), named('b', 99.99), named('c', 99.999)], 0)).toContain(
    'each, is due to “a” and “b”',
  );
});

test('the downtime is never described as 1 times the target', () => {
  const year = 365.25 * 24;
  expect(kept(4.38 / year, 4.38 / year)).toBe('The promise is kept.');
  expect(kept(1.001e-3, 1e-3)).toBe('The promise is missed by a hair.');
  expect(kept(1.04e-3, 1e-3)).toBe('The downtime is 4\u00a0% more than was promised.');
  expect(kept(5e-3, 1e-3)).toBe('The downtime is 5 times what was promised.');
});
