import { afterEach, expect, it, vi } from 'vitest';
import { deferred, outcome } from '../../kit/promises.ts';
import { giveWay, goFirst } from './priority.ts';

afterEach(() => vi.useRealTimers());

it('lets background work go on in its order, also when a later run ends first or fails', async () => {
  const run = deferred<number>();
  const done: number[] = [];
  void goFirst(run.promise);
  void giveWay().then(() => done.push(1));
  await expect(goFirst(Promise.reject(new Error('stopped')))).rejects.toThrow('stopped');
  const last = giveWay().then(() => done.push(2));
  expect(await outcome(last)).toEqual({ state: 'pending' });
  run.resolve(1);
  await last;
  expect(done).toEqual([1, 2]);
});

it('waits two seconds for a run that loops', async () => {
  vi.useFakeTimers();
  void goFirst(deferred().promise);
  await vi.advanceTimersByTimeAsync(2_000);
  expect(await outcome(giveWay())).toMatchObject({ state: 'resolved' });
});
