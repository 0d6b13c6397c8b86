import { expect, test } from 'vitest';
import { uncontendedRate, maxLockRate, simulate, type State } from './model.ts';

const initial: State = { mode: 'lock', threads: 8, heldUs: 1, outsideUs: 3, stripes: 1, hot: 0 };

test('a lock held for 1 µs limits throughput to a million per second, however many threads there are', () => {
  for (const threads of [8, 16, 64]) expect(simulate({ ...initial, threads }).rate).toBeCloseTo(1, 1);
  expect(simulate({ ...initial, threads: 64, heldUs: 0.1, outsideUs: 0.5 }).rate).toBeCloseTo(10, 0);
});

test('16 lock stripes give eight threads nearly full throughput, unless half of the operations use one key', () => {
  const striped = { ...initial, stripes: 16 };
  expect(simulate(striped).rate / uncontendedRate(striped)).toBeGreaterThan(0.9);
  const hot = { ...striped, threads: 64, hot: 50 };
  expect(maxLockRate(hot)).toBeCloseTo(1 / 0.53, 1);
  expect(simulate(hot).rate).toBeLessThanOrEqual(maxLockRate(hot) * 1.05);
  expect(simulate({ ...hot, hot: 0 }).rate).toBeGreaterThan(3 * simulate(hot).rate);
});

test('a single thread never waits or retries, in either mode', () => {
  for (const mode of ['lock', 'optimistic'] as const) {
    const { rate, waiting, wasted } = simulate({ ...initial, mode, threads: 1 });
    expect([waiting, wasted]).toEqual([0, 0]);
    expect(rate).toBeCloseTo(0.25, 1);
  }
});

test('with compare-and-swap, more threads waste more work without raising throughput', () => {
  const many = simulate({ ...initial, mode: 'optimistic', threads: 32 });
  const few = simulate({ ...initial, mode: 'optimistic', threads: 4 });
  expect(many.wasted).toBeGreaterThan(2 * few.wasted);
  expect(many.waiting).toBe(0);
  expect(many.rate).toBeLessThanOrEqual(1.01);
});

test('a thread’s intervals never overlap, and two threads never hold the same lock', () => {
  const { intervals } = simulate(initial);
  const overlaps = (list: readonly { from: number; to: number }[]) =>
    list
      .toSorted((a, b) => a.from - b.from)
      .some(({ from }, index, all) => from < (all[index - 1]?.to ?? 0) - 1e-9);
  expect(overlaps(intervals.filter(({ kind }) => kind === 'inside'))).toBe(false);
  for (let thread = 0; thread < 8; thread += 1)
    expect(overlaps(intervals.filter((interval) => interval.thread === thread)), `thread ${thread}`).toBe(
      false,
    );
});

test('ties between ready threads are broken randomly, in either mode', () => {
  for (const mode of ['lock', 'optimistic'] as const) {
    const { intervals } = simulate({ ...initial, mode, threads: 12, outsideUs: 0 });
    const done = intervals.filter(({ kind }) => kind === 'inside');
    for (let thread = 0; thread < 12; thread += 1) {
      const share = done.filter((interval) => interval.thread === thread).length / done.length;
      expect(share, `${mode}, thread ${thread}`).toBeGreaterThan(0.04);
      expect(share, `${mode}, thread ${thread}`).toBeLessThan(0.15);
    }
  }
});
