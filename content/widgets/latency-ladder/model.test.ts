import { expect, test } from 'vitest';
import { knobs, speedupSince2012, selectOperations, geometricMean, type State } from './model.ts';
import { operations } from './latencies.ts';

const initial: State = { show: 'all', as: 'time', times: 1 };
const findOperation = (name: string, state: State = initial) =>
  selectOperations(state).find((operation) => operation.name === name);

test('in 2012, 200 sequential round trips took 100 ms in a data centre and 30 s across the ocean', () => {
  const in2012 = (name: string) => findOperation(name, { ...initial, times: 200 })?.in2012;
  expect(in2012('round trip in a data centre')).toBeCloseTo(0.1);
  expect(in2012('California to the Netherlands and back')).toBeCloseTo(30);
});

test('on the human scale, memory takes three minutes, a seek eight months and crossing the ocean nearly ten years', () => {
  const in2012 = (name: string) => findOperation(name, { ...initial, as: 'human' })?.in2012 ?? 0;
  expect(in2012('L1 cache')).toBeCloseTo(2.4);
  expect(in2012('main memory') / 60).toBeCloseTo(3.3, 1);
  expect(in2012('hard disk seek') / ((365.25 * 86_400) / 12)).toBeCloseTo(7.6, 1);
  expect(in2012('California to the Netherlands and back') / (365.25 * 86_400)).toBeCloseTo(9.5, 1);
});

test('bandwidth and SSDs have improved since 2012, while memory latency, seeks and distance have not', () => {
  const speedupOf = (name: string) =>
    operations.filter((operation) => operation.name === name).map(speedupSince2012)[0] ?? 0;
  for (const name of [
    'send 1 kB',
    'read 1 MB from memory',
    'read 1 MB from an SSD',
    'read 1 MB from a hard disk',
  ])
    expect(speedupOf(name), name).toBeGreaterThan(3);
  for (const name of ['main memory', 'hard disk seek', 'California to the Netherlands and back'])
    expect(speedupOf(name), name).toBeLessThan(2);
});

test('every filter shows at least five operations, and every range is in ascending order', () => {
  for (const show of ['all', 'processor', 'disk', 'network'] as const) {
    expect(knobs.show.holds(show)).toBe(true);
    expect(selectOperations({ ...initial, show }).length, show).toBeGreaterThanOrEqual(5);
  }
  for (const { in2025 } of operations) expect(in2025[0]).toBeLessThan(in2025[1]);
  expect(geometricMean([10, 40])).toBeCloseTo(20);
});

test('the L1 cache took four cycles at 3.4 GHz in 2012, and is no slower now', () => {
  const l1 = findOperation('L1 cache');
  expect((l1?.in2012 ?? 0) / (4 / 3.4e9)).toBeCloseTo(1, 1);
  expect(l1 && speedupSince2012(l1)).toBeCloseTo(1, 1);
});
