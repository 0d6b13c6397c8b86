import { spawnSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { judgeCost, processorTime } from './processor-time.ts';

it.runIf(process.platform === 'linux')(
  'counts the time of this process and of children that ended',
  async () => {
    const before = (await processorTime()) ?? NaN;
    const busy = 'const end = process.cpuUsage().user + 300_000; while (process.cpuUsage().user < end);';
    spawnSync(process.execPath, ['-e', busy]);
    expect((await processorTime()) ?? NaN).toBeGreaterThanOrEqual(before + 0.25);
  },
);

it('accepts what is within the budget, and says what to do about more', () => {
  expect(judgeCost(150, 150)).toEqual([]);
  expect(judgeCost(180, 150)).toEqual([expect.stringContaining('make the slowest tests smaller')]);
});
