import { expect, test } from 'vitest';
import { formatLarge, formatBytes } from './format.ts';
import { estimate, knobs, nearestPowerOfTwo, type State } from './model.ts';

const photos = Object.fromEntries(
  Object.entries(knobs).map(([name, { start }]) => [name, start]),
) as unknown as State;

test('two million photos a day are 23 per second, 1.8 TB a day and 657 TB a year', () => {
  const { daily, meanRate, storedDaily, replicated, total, disks } = estimate(photos);
  expect(daily).toBe(2_000_000);
  expect(meanRate).toBeCloseTo(23.1, 1);
  expect([storedDaily, replicated, total].map((size) => size / 1e12)).toEqual([0.6, 1.8, 657]);
  expect(disks).toBe(83);
});

test('400,000 users with five requests each in ten minutes are 3,300 requests per second', () => {
  const sale: State = {
    ...photos,
    people: 400_000,
    active: 100,
    actions: 5,
    within: 'ten-minutes',
    peak: 1,
    size: 300_000,
  };
  expect(estimate(sale).meanRate).toBeCloseTo(3333, 0);
  expect(estimate(sale).servers).toBe(4);
  expect(estimate(sale).traffic).toBeCloseTo(1e9, -1);
});

test('five years of a billion 200-byte messages a day, with three replicas, are 1.1 PB', () => {
  const chat: State = { ...photos, people: 50_000_000, active: 100, actions: 20, size: 200, years: 5 };
  expect(estimate(chat).total / 1e15).toBeCloseTo(1.1, 1);
  expect(nearestPowerOfTwo(estimate(chat).daily)).toBe(30);
});

test('results fit on a phone with every slider at its maximum', () => {
  const max = Object.fromEntries(
    Object.entries(knobs).map(([name, knob]) => [name, 'steps' in knob ? knob.steps.at(-1) : 'ten-minutes']),
  ) as unknown as State;
  const { daily, peakRate, total, disks } = estimate({ ...max, machine: 1, disk: 0.5 });
  const formatted = [formatLarge(daily), formatLarge(peakRate), formatBytes(total), formatLarge(disks)];
  expect(formatted[0]).toBe('100 trillion');
  for (const word of formatted.flatMap((text) => text.split(' '))) expect(word.length, word).toBeLessThan(16);
  expect([formatLarge(2_000_000), formatLarge(83, String), formatBytes(657e12)]).toEqual([
    '2,000,000',
    '83',
    '660\u00a0TB',
  ]);
});
