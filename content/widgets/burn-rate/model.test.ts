import { expect, test } from 'vitest';
import { alertOf, averageAt, knobs, sentence, threshold, type State } from './model.ts';

const start: State = { errors: 2, lastsMin: 60, windowMin: 60 };

test('a 2 % error rate fires the alert after 43 minutes, and a full outage in under one', () => {
  expect(sentence(start)).toMatch(/after 43\smin.* ends 17\smin/);
  expect(alertOf({ ...start, errors: 100 })?.from).toBeLessThan(1);
});

test('a burst that uses 0.23 % of the budget fires only with a short window', () => {
  const burst = { errors: 5, lastsMin: 2 };
  expect(sentence({ ...burst, windowMin: 5 })).toMatch(/^The alert fires.*0\.23\s%/);
  expect(sentence({ ...burst, windowMin: 60 })).toMatch(/^No alert/);
});

test('in every state, the alert is active exactly while the average exceeds the threshold', () => {
  const moments = Array.from({ length: 121 }, (_, minute) => minute + 0.001);
  for (const errors of knobs.errors.steps)
    for (const lastsMin of knobs.lastsMin.steps)
      for (const windowMin of knobs.windowMin.steps) {
        const state = { errors, lastsMin, windowMin };
        const alert = alertOf(state);
        expect(moments.filter((at) => alert && alert.from < at && at < alert.to)).toEqual(
          moments.filter((at) => averageAt(state, at) > threshold),
        );
      }
});
