import { learned, noResults, sameFiles, type Everything } from './records.ts';
import { workStores, type Database, type Transaction } from './schema.ts';
import { snapshotsKept, type WorkspaceStore } from './store.ts';

/** The learner's work in IndexedDB. `connect` gives the open database. */
export function idbStore(connect: () => Promise<Database>): WorkspaceStore {
  return {
    readWorkspace: async (slug) => (await connect()).get('workspaces', slug),

    async saveWorkspace(record, expected) {
      const transaction = (await connect()).transaction('workspaces', 'readwrite');
      const theirs = await transaction.store.get(record.slug);
      if (theirs && theirs.revision !== expected) return { saved: false, theirs };
      await commit(transaction, [transaction.store.put({ ...theirs, ...record })]);
      return { saved: true };
    },

    readResults: async (slug) => (await (await connect()).get('results', slug)) ?? noResults(slug),

    async changeResults(slug, change) {
      const transaction = (await connect()).transaction('results', 'readwrite');
      const changed = change((await transaction.store.get(slug)) ?? noResults(slug));
      await commit(transaction, [transaction.store.put(changed)]);
      return changed;
    },

    async listSnapshots(slug) {
      const oldestFirst = await (await connect()).getAllFromIndex('snapshots', 'slug', slug);
      return oldestFirst.reverse();
    },

    async addSnapshot(snapshot) {
      const transaction = (await connect()).transaction('snapshots', 'readwrite');
      const kept = await transaction.store.index('slug').getAllKeys(snapshot.slug);
      const newest = kept.at(-1);
      const last = newest === undefined ? undefined : await transaction.store.get(newest);
      if (last && sameFiles(last.files, snapshot.files)) {
        return commit(transaction, [transaction.store.put(learned(last, snapshot))]);
      }
      const beyond = kept.slice(0, Math.max(0, kept.length + 1 - snapshotsKept));
      const drops = beyond.map((key) => transaction.store.delete(key));
      await commit(transaction, [...drops, transaction.store.add(snapshot)]);
    },

    readEverything: async () => readAll((await connect()).transaction(workStores)),

    async changeEverything(change) {
      const transaction: Transaction<'readwrite'> = (await connect()).transaction(workStores, 'readwrite');
      const changed = change(await readAll(transaction));
      replaceAll(transaction, changed);
      await transaction.done;
      return changed;
    },
  };
}

/** Reads all of the learner's work. */
export async function readAll<Mode extends IDBTransactionMode>(
  transaction: Transaction<Mode>,
): Promise<Everything> {
  const [workspaces, results, snapshots] = await Promise.all([
    transaction.objectStore('workspaces').getAll(),
    transaction.objectStore('results').getAll(),
    transaction.objectStore('snapshots').getAll(),
  ]);
  return { workspaces, results, snapshots };
}

/** Issues the requests that replace all of the learner's work. */
export function replaceAll(transaction: Transaction<'readwrite'>, work: Everything): void {
  const ignore = (): void => undefined; // The transaction reports the failure.
  try {
    for (const name of workStores) {
      const store = transaction.objectStore(name);
      store.clear().catch(ignore);
      for (const record of work[name]) store.put(record).catch(ignore);
    }
  } catch (error) {
    // A request that throws does not abort the transaction, which would go on to empty the stores.
    transaction.done.catch(ignore);
    transaction.abort();
    throw error;
  }
}

/**
 * Waits for a transaction to be written. Its requests are not asked: when the disk is full they say only
 * that they were aborted, and the transaction says why.
 */
export async function commit(
  transaction: { done: Promise<void> },
  requests: readonly Promise<unknown>[],
): Promise<void> {
  for (const request of requests) request.catch(() => undefined);
  await transaction.done;
}
