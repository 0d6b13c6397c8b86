import { createLimiter } from '../../domain/limiter.ts';

/**
 * Shares at most `size` workers among tasks, in the order of the calls. A worker is created only when all the others
 * are busy.
 */
export function createPool<Worker>(
  size: number,
  create: () => Worker,
): <Result>(task: (worker: Worker) => Promise<Result>) => Promise<Result> {
  const limit = createLimiter(size);
  const idle: Worker[] = [];
  return (task) =>
    limit(async () => {
      const worker = idle.pop() ?? create();
      try {
        return await task(worker);
      } finally {
        idle.push(worker);
      }
    });
}
