import { expect, test } from 'vitest';
import { formatClock, knobs, stepAt, scheduleSteps } from './model.ts';

test('the steps are contiguous and fill an interview of any length', () => {
  for (const minutes of knobs.minutes.steps) {
    const steps = scheduleSteps(minutes);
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
    const indexes = Array.from({ length: minutes * 60 }, (_, at) => stepAt({ minutes, at })?.index);
    const lasted = scheduleSteps(minutes).map(
      (_, index) => indexes.filter((stepIndex) => stepIndex === index).length,
    );
    expect(lasted).toEqual(scheduleSteps(minutes).map(({ from, to }) => (to - from) * 60));
  }
});

test('the steps end at the times given in the lesson', () => {
  expect(scheduleSteps(45).map(({ to }) => to)).toEqual([5, 8, 15, 20, 35, 45]);
  expect(stepAt({ minutes: 45, at: 299 })).toEqual({ index: 0, remainingS: 1 });
  expect(stepAt({ minutes: 45, at: 300 })).toEqual({ index: 1, remainingS: 180 });
  expect(stepAt({ minutes: 45, at: 2700 })).toBeUndefined();
  expect(stepAt({ minutes: 30, at: 3600 })).toBeUndefined();
});

test('seconds are formatted with two digits', () => {
  expect([0, 65, 3599].map(formatClock)).toEqual(['0:00', '1:05', '59:59']);
});
