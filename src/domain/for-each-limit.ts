import { createLimiter } from './limiter.ts';

/**
 * Processes at most `slots` items concurrently, and reads only one item ahead. After a failure it starts no more, and
 * rejects when those that have started have settled.
 */
export async function forEachLimit<T>(
  items: Iterable<T> | AsyncIterable<T>,
  slots: number,
  action: (item: T) => Promise<unknown>,
): Promise<void> {
  const limit = createLimiter(slots);
  const tasks: Promise<void>[] = [];
  const errors: unknown[] = [];
  const run = async (item: T, onStart: () => void): Promise<void> => {
    onStart();
    try {
      if (errors.length === 0) await action(item);
    } catch (error) {
      errors.push(error);
    }
  };
  try {
    for await (const item of items) {
      await new Promise<void>((onStart) => tasks.push(limit(() => run(item, onStart))));
      if (errors.length > 0) break;
    }
  } finally {
    await Promise.all(tasks);
  }
  if (errors.length > 0) throw errors[0];
}
