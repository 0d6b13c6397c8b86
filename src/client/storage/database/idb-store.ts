import { workStores } from '../storage-names.ts';
import { withPassedStages, emptyResults, sameFiles, type WorkRecords } from '../records.ts';
import type { Database, Transaction } from './schema.ts';
import { maxSnapshots, type WorkspaceStore } from './store.ts';

/** The learner's work in IndexedDB. */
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

    readResults: async (slug) => (await (await connect()).get('results', slug)) ?? emptyResults(slug),

    async updateResults(slug, change) {
      const transaction = (await connect()).transaction('results', 'readwrite');
      const changed = change((await transaction.store.get(slug)) ?? emptyResults(slug));
      await commit(transaction, [transaction.store.put(changed)]);
      return changed;
    },

    async listSnapshots(slug) {
      const oldestFirst = await (await connect()).getAllFromIndex('snapshots', 'slug', slug);
      return oldestFirst.reverse();
    },

    async addSnapshot(snapshot) {
      const transaction = (await connect()).transaction('snapshots', 'readwrite');
      const keys = await transaction.store.index('slug').getAllKeys(snapshot.slug);
      const newest = keys.at(-1);
      const last = newest === undefined ? undefined : await transaction.store.get(newest);
      if (last && sameFiles(last.files, snapshot.files)) {
        return commit(transaction, [transaction.store.put(withPassedStages(last, snapshot))]);
      }
      const excess = keys.slice(0, Math.max(0, keys.length + 1 - maxSnapshots));
      const deletions = excess.map((key) => transaction.store.delete(key));
      await commit(transaction, [...deletions, transaction.store.add(snapshot)]);
    },

    readAll: async () => readRecords((await connect()).transaction(workStores)),

    async updateAll(change) {
      const transaction: Transaction<'readwrite'> = (await connect()).transaction(workStores, 'readwrite');
      const changed = change(await readRecords(transaction));
      replaceRecords(transaction, changed);
      await transaction.done;
      return changed;
    },
  };
}

export async function readRecords<Mode extends IDBTransactionMode>(
  transaction: Transaction<Mode>,
): Promise<WorkRecords> {
  const [workspaces, results, snapshots] = await Promise.all([
    transaction.objectStore('workspaces').getAll(),
    transaction.objectStore('results').getAll(),
    transaction.objectStore('snapshots').getAll(),
  ]);
  return { workspaces, results, snapshots };
}

/** Issues the requests that replace all of the learner's work. */
export function replaceRecords(transaction: Transaction<'readwrite'>, work: WorkRecords): void {
  const ignore = (): void => undefined; // The transaction reports the failure.
  try {
    for (const name of workStores) {
      const store = transaction.objectStore(name);
      store.clear().catch(ignore);
      for (const record of work[name]) store.put(record).catch(ignore);
    }
  } catch (error) {
    // A request that throws does not abort the transaction, which would then commit the emptied stores.
    transaction.done.catch(ignore);
    transaction.abort();
    throw error;
  }
}

/**
 * Waits for a transaction to commit. The requests' errors are ignored: on a full disk they only say “aborted”, while
 * the transaction's error gives the cause.
 */
export async function commit(
  transaction: { done: Promise<void> },
  requests: readonly Promise<unknown>[],
): Promise<void> {
  for (const request of requests) request.catch(() => undefined);
  await transaction.done;
}
