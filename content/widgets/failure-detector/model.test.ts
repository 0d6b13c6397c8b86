import { expect, test } from 'vitest';
import { measured } from './measured.ts';
import { beatsOf, falseAlarms, knobs, noticedAfter, stretches, watch, type State } from './model.ts';

const at = (change: Partial<State>) => watch({ process: 'busy', timeoutMs: 300, rule: 'fixed', ...change });

test('a fixed timeout gives one false alarm per longer gap, and none once it exceeds the longest gap', () => {
  const sorted = measured.busy.toSorted((a, b) => b - a);
  expect(falseAlarms(at({}))).toBe(sorted.findIndex((gap) => gap <= 300));
  expect(sorted[0]).toBe(11_630);
  expect(falseAlarms(at({ timeoutMs: 15_000 }))).toBe(0);
});

test('the results match the numbers in the lesson', () => {
  expect(falseAlarms(at({}))).toBe(170);
  expect(falseAlarms(at({ process: 'quiet' }))).toBe(21);
  expect(falseAlarms(at({ process: 'quiet', timeoutMs: 500 }))).toBe(0);
  expect(falseAlarms(at({ timeoutMs: 2_000 }))).toBe(8);
  const adaptive = at({ timeoutMs: 1_500, rule: 'adaptive' });
  expect([falseAlarms(adaptive), Math.round(noticedAfter(adaptive) / 100)]).toEqual([3, 20]);
});

test('a longer timeout never means more alarms', () => {
  for (const process of ['quiet', 'busy'] as const)
    for (const rule of ['fixed', 'adaptive'] as const) {
      const alarms = knobs.timeoutMs.steps.map((timeoutMs) => falseAlarms(at({ process, rule, timeoutMs })));
      expect(alarms).toEqual(alarms.toSorted((a, b) => b - a));
    }
});

test('the adaptive timeout doubles within 100 heartbeats after their interval doubles', () => {
  const gaps = Array.from({ length: 400 }, (_, index) => (index < 200 ? 100 : 200));
  const limits = beatsOf({ timeoutMs: 500, rule: 'adaptive' }, gaps).map(({ limit }) => limit);
  expect([limits[0], limits[200], limits[250], limits[300], limits[399]]).toEqual([
    500, 500, 750, 1000, 1000,
  ]);
});

test('downsampling keeps the longest gap', () => {
  expect(Math.max(...stretches(at({}), 2_000).map(({ gap }) => gap))).toBe(11_630);
});
