import { expect, test } from 'vitest';
import { measured } from './heartbeat-gaps.ts';
import {
  applyTimeouts,
  countFalseAlarms,
  knobs,
  detectionTime,
  downsample,
  monitor,
  type State,
} from './model.ts';

const heartbeatsFor = (overrides: Partial<State>) =>
  monitor({ process: 'busy', timeoutMs: 300, rule: 'fixed', ...overrides });

test('a fixed timeout gives one false alarm per longer gap, and none once it exceeds the longest gap', () => {
  const sorted = measured.busy.toSorted((a, b) => b - a);
  expect(countFalseAlarms(heartbeatsFor({}))).toBe(sorted.findIndex((gap) => gap <= 300));
  expect(sorted[0]).toBe(11_630);
  expect(countFalseAlarms(heartbeatsFor({ timeoutMs: 15_000 }))).toBe(0);
});

test('the results match the numbers in the lesson', () => {
  expect(countFalseAlarms(heartbeatsFor({}))).toBe(170);
  expect(countFalseAlarms(heartbeatsFor({ process: 'quiet' }))).toBe(21);
  expect(countFalseAlarms(heartbeatsFor({ process: 'quiet', timeoutMs: 500 }))).toBe(0);
  expect(countFalseAlarms(heartbeatsFor({ timeoutMs: 2_000 }))).toBe(8);
  const adaptive = heartbeatsFor({ timeoutMs: 1_500, rule: 'adaptive' });
  expect([countFalseAlarms(adaptive), Math.round(detectionTime(adaptive) / 100)]).toEqual([3, 20]);
});

test('a longer timeout never means more alarms', () => {
  for (const process of ['quiet', 'busy'] as const)
    for (const rule of ['fixed', 'adaptive'] as const) {
      const alarms = knobs.timeoutMs.steps.map((timeoutMs) =>
        countFalseAlarms(heartbeatsFor({ process, rule, timeoutMs })),
      );
      expect(alarms).toEqual(alarms.toSorted((a, b) => b - a));
    }
});

test('the adaptive timeout doubles within 100 heartbeats after their interval doubles', () => {
  const gaps = Array.from({ length: 400 }, (_, index) => (index < 200 ? 100 : 200));
  const timeouts = applyTimeouts({ timeoutMs: 500, rule: 'adaptive' }, gaps).map(({ timeout }) => timeout);
  expect([timeouts[0], timeouts[200], timeouts[250], timeouts[300], timeouts[399]]).toEqual([
    500, 500, 750, 1000, 1000,
  ]);
});

test('downsampling keeps the longest gap', () => {
  expect(Math.max(...downsample(heartbeatsFor({}), 2_000).map(({ gap }) => gap))).toBe(11_630);
});
