import { setImmediate } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { forEachLimit } from './for-each-limit.ts';

it('processes every item, as many at once as it has slots', async () => {
  const running = new Set<number>();
  const loads: number[] = [];
  await forEachLimit([1, 2, 3, 4, 5], 2, async (item) => {
    running.add(item);
    loads.push(running.size);
    await setImmediate();
    running.delete(item);
  });
  expect(loads).toEqual([1, 2, 2, 2, 2]);
  expect(running.size).toBe(0);
});

it('starts nothing after a failure, and waits for what has started', async () => {
  const finished: number[] = [];
  const processing = forEachLimit([1, 2, 3, 4], 2, async (item) => {
    if (item === 2) throw new Error('Item 2 failed');
    await setImmediate();
    finished.push(item);
  });
  await expect(processing).rejects.toThrow('Item 2 failed');
  expect(finished).toEqual([1]);
});
