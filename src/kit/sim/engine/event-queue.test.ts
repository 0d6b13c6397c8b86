import { expect, it } from 'vitest';
import { random } from '../../random.ts';
import { ClusterEventQueue, type Scheduled } from './event-queue.ts';

it('pops items by time, and by order at equal times', () => {
  const rng = random(1);
  const queue = new ClusterEventQueue<Scheduled>();
  const waiting: Scheduled[] = [];
  const inOrder = (a: Scheduled, b: Scheduled) => a.at - b.at || a.order - b.order;
  for (let order = 0; order < 2_000; order++) {
    const due = { at: rng.int(0, 50), order };
    queue.push(due);
    waiting.push(due);
    if (rng.chance(0.6)) continue;
    waiting.sort(inOrder);
    expect(queue.first).toBe(waiting[0]);
    expect(queue.pop()).toBe(waiting.shift());
  }
  waiting.sort(inOrder);
  expect(waiting.map(() => queue.pop())).toEqual(waiting);
  expect(queue.pop()).toBeUndefined();
});
