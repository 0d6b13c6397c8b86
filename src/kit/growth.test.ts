import { expect, it, vi } from 'vitest';
import { growth } from './growth.ts';

const numbers = {
  build: () => new Set<number>(),
  fill: (set: Set<number>, i: number) => set.add(i),
};

it('finds a look-up by hash flat, and a step that scans growing', () => {
  const steps = {
    'look up': (set: Set<number>, i: number, size: number) => set.has((size / 2 + i) % size),
    scan: (set: Set<number>) => [...set].length,
  };
  expect(growth({ ...numbers, steps })).toEqual({
    'look up': 'flat',
    scan: 'over 15 times dearer at 40,000 than at 100',
  });
});

it('stops filling when that is what scans', () => {
  const build = (): number[] => [];
  const fill = (list: number[], i: number) => list.includes(-1) || list.push(i);
  const { read } = growth({ build, fill, steps: { read: (list) => list[0] } });
  expect(read).toMatch(/^adding an entry, already: over 15 times/);
});

it('is not taken in by a scan that the compiler speeds up in the large structure first', async () => {
  let time = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => (time += 1e-6));
  vi.resetModules();
  const { growth: byThisClock } = await import('./growth.ts');
  let smallSteps = 0;
  // In ms, as measured: a long loop is compiled while it runs, short ones only some turns later.
  const scan = (_: unknown, __: number, size: number) =>
    (time += size > 100 ? 0.23 : smallSteps++ < 2_500 ? 0.02 : 0.002);
  const verdict = byThisClock({ ...numbers, steps: { scan } });
  clock.mockRestore();
  expect(verdict.scan).toMatch(/^over 15 times/);
});
