import { ascending } from './keys';
import { keys, lists, readCounter, readList } from './schema';
import type { Entry, Store } from './types';

/** A background job. It scans a list in batches, and `after` is the last item that it has processed. */
export type Job = { author: string; after?: string } & (
  | { kind: 'fan-out'; sortKey: string; id: number }
  | { kind: 'reconcile'; user: string }
  | { kind: 'reconcile-all' }
);

/** Writes a change and its jobs in one atomic `put`: a transactional outbox. */
export async function commitWithJobs(store: Store, entries: Entry[], jobs: Job[]): Promise<void> {
  let last = await readCounter(store, keys.lastJobSequence);
  const queued = jobs.map((job): Entry => [lists.jobs + ascending(++last), job]);
  await store.put([...entries, ...queued, [keys.lastJobSequence, last]]);
}

/**
 * Runs one batch of the oldest job, and returns whether there was a job. `run` returns the key after which to
 * resume, or undefined if the job is done.
 */
export async function runOldestJob(
  store: Store,
  run: (job: Job) => Promise<string | undefined>,
): Promise<boolean> {
  const [oldest] = await readList<Job>(store, lists.jobs, 1);
  if (!oldest) return false;
  const [sequence, job] = oldest;
  const after = await run(job);
  // The checkpoint is written last, so that the batch runs again if the store fails before then.
  if (after === undefined) await store.delete([lists.jobs + sequence]);
  else await store.put([[lists.jobs + sequence, { ...job, after }]]);
  return true;
}
