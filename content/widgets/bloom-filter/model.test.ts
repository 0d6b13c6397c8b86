import { expect, test } from 'vitest';
import {
  optimalHashCount,
  bitsPerKey,
  falsePositiveRate,
  buildFilter,
  mightContain,
  bitPositions,
} from './filter.ts';
import { addedKeys, knobs, measureFalsePositiveRate, words } from './model.ts';

const initial = { bits: 64, hashes: 3, keys: 8, ask: knobs.ask.start };

test('there are no false negatives, however full the filter is', () => {
  for (const bits of [8, 64, 256]) {
    const filter = buildFilter(words, bits, 3);
    expect(
      words.every((word) => mightContain(filter, word)),
      `${bits} bits`,
    ).toBe(true);
  }
});

test('the widget starts with a false positive', () => {
  const filter = buildFilter(addedKeys(initial), initial.bits, initial.hashes);
  expect(addedKeys(initial)).not.toContain(initial.ask);
  expect(mightContain(filter, initial.ask)).toBe(true);
});

test('the measured false positive rate is close to the formula', () => {
  for (const [bits, hashes, keys] of [
    [256, 3, 30],
    [128, 2, 20],
    [96, 5, 12],
  ] as const) {
    const predicted = falsePositiveRate(keys, bits, hashes);
    const measured = measureFalsePositiveRate({ ...initial, bits, hashes, keys }, 20_000);
    expect(measured / predicted, `${bits} ${hashes} ${keys}`).toBeGreaterThan(0.5);
    expect(measured / predicted, `${bits} ${hashes} ${keys}`).toBeLessThan(1.7);
  }
});

test('a rate of 1 % needs 9.6 bits per key and seven hashes; twice the keys raise it to 16 %', () => {
  expect(bitsPerKey(0.01)).toBeCloseTo(9.585, 2);
  expect(bitsPerKey(0.001) - bitsPerKey(0.01)).toBeCloseTo(4.8, 1);
  expect(optimalHashCount(bitsPerKey(0.01))).toBe(7);
  expect(falsePositiveRate(2, 9.6, 7)).toBeCloseTo(0.157, 2);
});

test('bit positions are in range and differ between hashes', () => {
  const positions = bitPositions('apple', 8, 256);
  expect(positions.every((position) => position >= 0 && position < 256)).toBe(true);
  expect(new Set(positions).size).toBeGreaterThan(6);
});
