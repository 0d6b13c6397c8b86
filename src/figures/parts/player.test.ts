import { afterEach, expect, it, vi } from 'vitest';
import { runFrames } from './player.ts';

afterEach(() => void vi.unstubAllGlobals());

it('never reports negative elapsed time, and caps the gap after a long pause', () => {
  const frames: ((now: number) => void)[] = [];
  vi.stubGlobal('requestAnimationFrame', (frame: (now: number) => void) => frames.push(frame));
  const passed: number[] = [];
  const end = vi.fn();
  runFrames((ms) => passed.push(ms) < 4, end);
  for (const now of [-3, 13, 5_000, 5_016, 5_032]) frames.shift()?.(now);
  expect(passed).toEqual([0, 16, 100, 16]);
  expect(end).toHaveBeenCalledOnce();
});
