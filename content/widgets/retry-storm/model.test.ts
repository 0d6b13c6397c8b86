import { expect, test } from 'vitest';
import { capacity, simulate, timeoutS, recoveryTime, spike, type State } from './model.ts';

const initial: State = { load: 1200, tries: 3, bound: 0, guard: 'none' };
const recoveryFor = (overrides: Partial<State>, seconds = 120) => {
  const state = { ...initial, ...overrides };
  return recoveryTime(state, simulate(state, seconds));
};
const last = (overrides: Partial<State>, seconds = 120) =>
  simulate({ ...initial, ...overrides }, seconds).at(-1);

test('with an unbounded queue, the system never recovers once load × attempts exceeds the capacity', () => {
  expect(last({ load: 700 }, 1000)?.inTime).toBe(0);
  expect(last({ load: 650 }, 1000)?.inTime).toBeCloseTo(650, 0);
  for (const tries of [1, 2, 3, 4])
    for (const load of [100, 400, 450, 600, 700, 950, 1050, 1900])
      expect(Number.isFinite(recoveryFor({ load, tries })), `${load} × ${tries}`).toBe(
        load * tries < capacity,
      );
});

test('an extrapolated recovery time matches a longer simulation', () => {
  expect(recoveryFor({ load: 650 }) / recoveryFor({ load: 650 }, 1000)).toBeCloseTo(1, 1);
  expect(recoveryFor({ load: 600 }) / recoveryFor({ load: 600 }, 400)).toBeCloseTo(1, 1);
});

test('a queue bound below capacity × timeout recovers immediately, and a higher one never does', () => {
  expect(capacity * timeoutS).toBe(1000);
  expect(recoveryFor({ bound: 900 })).toBe(0);
  expect(last({ bound: 900 })?.inTime).toBeCloseTo(1200, 0);
  expect(recoveryFor({ bound: 1100 })).toBe(Infinity);
  expect(last({ bound: 1100 })?.inTime).toBe(0);
});

test('a retry budget and a circuit breaker both end the storm', () => {
  for (const guard of ['budget', 'breaker'] as const) {
    expect(recoveryFor({ guard })).toBeLessThan(15);
    expect(last({ guard })?.inTime).toBeCloseTo(1200, 0);
  }
  expect(recoveryFor({ guard: 'budget', load: 1800 })).toBeLessThan(Infinity);
  expect(recoveryFor({ guard: 'budget', load: 1900 })).toBe(Infinity); // 2,090 including retries
});

test('throughput never exceeds the capacity, and all responses before the spike are in time', () => {
  for (const guard of ['none', 'budget', 'breaker'] as const) {
    const seconds = simulate({ ...initial, guard });
    for (const { inTime, late } of seconds) expect(inTime + late).toBeLessThan(capacity + 1e-6);
    for (const { inTime, sent } of seconds.slice(0, spike.from)) expect(inTime).toBeCloseTo(sent, 6);
  }
});
