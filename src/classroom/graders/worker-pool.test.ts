import { expect, it } from 'vitest';
import { settle } from '../../kit/promises.ts';
import { runInPool } from './worker-pool.ts';

it('runs a postponed task after the others, and does not postpone the last one', async () => {
  const tasks = async function* () {
    yield* ['slow 1', 'quick', 'slow 2'];
  };
  const log: string[] = [];
  await runInPool(tasks(), 1, async (task, othersWaiting) => {
    await settle();
    const isPostponed = task.startsWith('slow') && othersWaiting();
    log.push(isPostponed ? `${task} postponed` : task);
    return !isPostponed;
  });
  expect(log).toEqual(['slow 1 postponed', 'quick', 'slow 2', 'slow 1']);
});
