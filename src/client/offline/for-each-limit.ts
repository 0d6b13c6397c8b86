/** A browser opens six connections to a host; this leaves two for the page. */
const concurrency = 4;

/** Processes a few items concurrently. After a failure, it rejects only when all work has settled. */
export async function forEachLimit<T>(
  items: readonly T[],
  action: (item: T) => Promise<void>,
): Promise<void> {
  const queue = items.values();
  const workers = Array.from({ length: concurrency }, async () => {
    for (const item of queue) await action(item);
  });
  await Promise.allSettled(workers);
  await Promise.all(workers);
}
