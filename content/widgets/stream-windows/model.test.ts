import { expect, test } from 'vitest';
import { meanResultDelay, endS, events, knobs, simulate, windowS, type EventStatus } from './model.ts';

const statuses = (wait: number, late = 0) =>
  simulate({ wait, late, at: endS }).processed.map(({ status }) => status);
const count = (status: EventStatus, all: readonly EventStatus[]) =>
  all.filter((one) => one === status).length;

test('an event is dropped if and only if the watermark passed its window’s allowed lateness before it arrived', () => {
  for (const wait of knobs.wait.steps)
    for (const late of knobs.late.steps) {
      const { processed } = simulate({ wait, late, at: endS });
      for (const event of processed) {
        const end = event.eventTime - (event.eventTime % windowS) + windowS;
        const overtaken = events.some(
          (other) => other.arrivalTime < event.arrivalTime && other.eventTime >= end + wait + late,
        );
        expect(event.status === 'dropped', `${wait} ${late} ${event.eventTime}`).toBe(overtaken);
      }
    }
});

test('a longer watermark delay drops fewer events and delays the results', () => {
  const steps = knobs.wait.steps.map((wait) => simulate({ wait, late: 0, at: endS }));
  const dropped = steps.map(({ processed }) =>
    count(
      'dropped',
      processed.map(({ status }) => status),
    ),
  );
  expect(dropped).toEqual([...dropped].sort((a, b) => b - a));
  const first = steps.map(({ windows }) => windows[0]?.closedAt ?? Infinity);
  expect(first).toEqual([...first].sort((a, b) => a - b));
});

test('the results match the numbers in the lesson', () => {
  const after = (wait: number) => simulate({ wait, late: 0, at: endS });
  const delaysOfDropped = (wait: number) =>
    after(wait)
      .processed.filter(({ status }) => status === 'dropped')
      .map(({ eventTime, arrivalTime }) => arrivalTime - eventTime);
  expect(events).toHaveLength(30);
  expect(count('dropped', statuses(0))).toBe(6);
  expect(meanResultDelay(after(0).windows)).toBeCloseTo(5.5); // shown as 6 s
  expect(meanResultDelay(after(15).windows)).toBeCloseTo(27);
  expect(delaysOfDropped(15)).toEqual([150]);
  expect(delaysOfDropped(90)).toEqual([150]);
  expect(statuses(15, 120).filter((status) => status !== 'counted')).toEqual(['corrects']);
});

test('before any event arrives, all windows are open and empty', () => {
  const { processed, windows } = simulate({ wait: 0, late: 0, at: 0 });
  expect(processed).toEqual([]);
  expect(windows.every(({ closedAt, statuses }) => closedAt === undefined && statuses.length === 0)).toBe(
    true,
  );
  expect(meanResultDelay(windows)).toBeUndefined();
});
