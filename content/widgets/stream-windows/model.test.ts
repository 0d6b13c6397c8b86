import { expect, test } from 'vitest';
import { delayOf, endS, events, knobs, play, windowS, type Fate } from './model.ts';

const fates = (wait: number, late = 0) => play({ wait, late, at: endS }).seen.map(({ fate }) => fate);
const count = (fate: Fate, all: readonly Fate[]) => all.filter((one) => one === fate).length;

test('an event is dropped if and only if the watermark passed its window’s allowed lateness before it arrived', () => {
  for (const wait of knobs.wait.steps)
    for (const late of knobs.late.steps) {
      const { seen } = play({ wait, late, at: endS });
      for (const event of seen) {
        const end = event.happened - (event.happened % windowS) + windowS;
        const overtaken = events.some(
          (other) => other.arrived < event.arrived && other.happened >= end + wait + late,
        );
        expect(event.fate === 'dropped', `${wait} ${late} ${event.happened}`).toBe(overtaken);
      }
    }
});

test('a longer watermark delay drops fewer events and delays the results', () => {
  const steps = knobs.wait.steps.map((wait) => play({ wait, late: 0, at: endS }));
  const dropped = steps.map(({ seen }) =>
    count(
      'dropped',
      seen.map(({ fate }) => fate),
    ),
  );
  expect(dropped).toEqual([...dropped].sort((a, b) => b - a));
  const first = steps.map(({ windows }) => windows[0]?.closed ?? Infinity);
  expect(first).toEqual([...first].sort((a, b) => a - b));
});

test('the results match the numbers in the lesson', () => {
  const after = (wait: number) => play({ wait, late: 0, at: endS });
  const delaysOfDropped = (wait: number) =>
    after(wait)
      .seen.filter(({ fate }) => fate === 'dropped')
      .map(({ happened, arrived }) => arrived - happened);
  expect(events).toHaveLength(30);
  expect(count('dropped', fates(0))).toBe(6);
  expect(delayOf(after(0).windows)).toBeCloseTo(5.5); // shown as 6 s
  expect(delayOf(after(15).windows)).toBeCloseTo(27);
  expect(delaysOfDropped(15)).toEqual([150]);
  expect(delaysOfDropped(90)).toEqual([150]);
  expect(fates(15, 120).filter((fate) => fate !== 'counted')).toEqual(['corrects']);
});

test('before any event arrives, all windows are open and empty', () => {
  const { seen, windows } = play({ wait: 0, late: 0, at: 0 });
  expect(seen).toEqual([]);
  expect(windows.every(({ closed, fates }) => closed === undefined && fates.length === 0)).toBe(true);
  expect(delayOf(windows)).toBeUndefined();
});
