import { expect, test } from 'vitest';
import { knobs, faster, ladder, middle, type State } from './model.ts';
import { rungs } from './numbers.ts';

const start: State = { show: 'all', as: 'time', times: 1 };
const rung = (name: string, state: State = start) => ladder(state).find((one) => one.name === name);

test('in 2012, 200 sequential round trips took 100 ms in a data centre and 30 s across the ocean', () => {
  const then = (name: string) => rung(name, { ...start, times: 200 })?.then;
  expect(then('round trip in a data centre')).toBeCloseTo(0.1);
  expect(then('California to the Netherlands and back')).toBeCloseTo(30);
});

test('on the human scale, memory takes three minutes, a seek eight months and crossing the ocean nearly ten years', () => {
  const then = (name: string) => rung(name, { ...start, as: 'human' })?.then ?? 0;
  expect(then('L1 cache')).toBeCloseTo(2.4);
  expect(then('main memory') / 60).toBeCloseTo(3.3, 1);
  expect(then('hard disk seek') / ((365.25 * 86_400) / 12)).toBeCloseTo(7.6, 1);
  expect(then('California to the Netherlands and back') / (365.25 * 86_400)).toBeCloseTo(9.5, 1);
});

test('bandwidth and SSDs have improved since 2012, while memory latency, seeks and distance have not', () => {
  const by = (name: string) => rungs.filter((one) => one.name === name).map(faster)[0] ?? 0;
  for (const name of [
    'send 1 kB',
    'read 1 MB from memory',
    'read 1 MB from an SSD',
    'read 1 MB from a hard disk',
  ])
    expect(by(name), name).toBeGreaterThan(3);
  for (const name of ['main memory', 'hard disk seek', 'California to the Netherlands and back'])
    expect(by(name), name).toBeLessThan(2);
});

test('every filter shows at least five operations, and every range is in ascending order', () => {
  for (const show of ['all', 'processor', 'disk', 'network'] as const) {
    expect(knobs.show.holds(show)).toBe(true);
    expect(ladder({ ...start, show }).length, show).toBeGreaterThanOrEqual(5);
  }
  for (const { now } of rungs) expect(now[0]).toBeLessThan(now[1]);
  expect(middle([10, 40])).toBeCloseTo(20);
});

test('the L1 cache took four cycles at 3.4 GHz in 2012, and is no slower now', () => {
  const l1 = rung('L1 cache');
  expect((l1?.then ?? 0) / (4 / 3.4e9)).toBeCloseTo(1, 1);
  expect(l1 && faster(l1)).toBeCloseTo(1, 1);
});
