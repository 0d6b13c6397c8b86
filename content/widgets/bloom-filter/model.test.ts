import { expect, test } from 'vitest';
import { bestHashes, bitsPerKey, errorOf, filterOf, mayHold, placesOf } from './filter.ts';
import { keysIn, knobs, measuredError, words } from './model.ts';

const start = { bits: 64, hashes: 3, keys: 8, ask: knobs.ask.start };

test('there are no false negatives, however full the filter is', () => {
  for (const bits of [8, 64, 256]) {
    const filter = filterOf(words, bits, 3);
    expect(
      words.every((word) => mayHold(filter, word)),
      `${bits} bits`,
    ).toBe(true);
  }
});

test('the widget starts with a false positive', () => {
  const filter = filterOf(keysIn(start), start.bits, start.hashes);
  expect(keysIn(start)).not.toContain(start.ask);
  expect(mayHold(filter, start.ask)).toBe(true);
});

test('the measured false positive rate is close to the formula', () => {
  for (const [bits, hashes, keys] of [
    [256, 3, 30],
    [128, 2, 20],
    [96, 5, 12],
  ] as const) {
    const predicted = errorOf(keys, bits, hashes);
    const found = measuredError({ ...start, bits, hashes, keys }, 20_000);
    expect(found / predicted, `${bits} ${hashes} ${keys}`).toBeGreaterThan(0.5);
    expect(found / predicted, `${bits} ${hashes} ${keys}`).toBeLessThan(1.7);
  }
});

test('a rate of 1 % needs 9.6 bits per key and seven hashes; twice the keys raise it to 16 %', () => {
  expect(bitsPerKey(0.01)).toBeCloseTo(9.585, 2);
  expect(bitsPerKey(0.001) - bitsPerKey(0.01)).toBeCloseTo(4.8, 1);
  expect(bestHashes(bitsPerKey(0.01))).toBe(7);
  expect(errorOf(2, 9.6, 7)).toBeCloseTo(0.157, 2);
});

test('bit positions are in range and differ between hashes', () => {
  const places = placesOf('apple', 8, 256);
  expect(places.every((place) => place >= 0 && place < 256)).toBe(true);
  expect(new Set(places).size).toBeGreaterThan(6);
});
