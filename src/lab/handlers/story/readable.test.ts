import { expect, it } from 'vitest';
import { dayMs, hourMs, minuteMs } from '../awkward-data.ts';
import { formatStoryTime } from './readable.ts';

it.each([
  [0, '0 ms'],
  [120.04, '120 ms'],
  [3_456, '3.46 s'],
  [-3_456, '-3.46 s'],
  [10 * minuteMs, '10 min'],
  [5 * hourMs, '5 h'],
  [400 * dayMs, '400 days'],
])('shows the time %d as %s', (ms, text) => {
  expect(formatStoryTime(ms)).toBe(text);
});
