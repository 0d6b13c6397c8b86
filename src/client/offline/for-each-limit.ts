/** Of the six connections that a browser opens to a host, some stay free for the page. */
const atOnce = 4;

/** Works on a few items at once; after a failure, rejects when all work has ended. */
export async function forEachLimit<T>(items: readonly T[], act: (item: T) => Promise<void>): Promise<void> {
  const queue = items.values();
  const workers = Array.from({ length: atOnce }, async () => {
    for (const item of queue) await act(item);
  });
  await Promise.allSettled(workers);
  await Promise.all(workers);
}
