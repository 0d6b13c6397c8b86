import { expect, test } from 'vitest';
import { clock, knobs, stepAt, stepsOf } from './model.ts';

test('the steps are contiguous and fill an interview of any length', () => {
  for (const minutes of knobs.minutes.steps) {
    const steps = stepsOf(minutes);
    expect(steps[0]?.from).toBe(0);
    expect(steps.at(-1)?.to).toBe(minutes);
    for (const [index, { from, to }] of steps.entries()) {
      expect(to, `${minutes} minutes, step ${index}`).toBeGreaterThan(from);
      if (index > 0) expect(from).toBe(steps[index - 1]?.to);
    }
  }
});

test('counted second by second, each step lasts as long as the table says', () => {
  for (const minutes of knobs.minutes.steps) {
    const places = Array.from({ length: minutes * 60 }, (_, at) => stepAt({ minutes, at })?.index);
    const lasted = stepsOf(minutes).map((_, index) => places.filter((place) => place === index).length);
    expect(lasted).toEqual(stepsOf(minutes).map(({ from, to }) => (to - from) * 60));
  }
});

test('the steps end at the times given in the lesson', () => {
  expect(stepsOf(45).map(({ to }) => to)).toEqual([5, 8, 15, 20, 35, 45]);
  expect(stepAt({ minutes: 45, at: 299 })).toEqual({ index: 0, left: 1 });
  expect(stepAt({ minutes: 45, at: 300 })).toEqual({ index: 1, left: 180 });
  expect(stepAt({ minutes: 45, at: 2700 })).toBeUndefined();
  expect(stepAt({ minutes: 30, at: 3600 })).toBeUndefined();
});

test('seconds are formatted with two digits', () => {
  expect([0, 65, 3599].map(clock)).toEqual(['0:00', '1:05', '59:59']);
});
