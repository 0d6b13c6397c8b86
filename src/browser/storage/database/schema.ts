import type { DBSchema, IDBPDatabase, IDBPTransaction, StoreNames } from 'idb';
import { migratedStore } from '../storage-names.ts';
import type { ResultsRecord, Snapshot, WorkspaceRecord } from '../records.ts';

/** The schema after the last migration. */
export interface LockstepSchema extends DBSchema {
  workspaces: { key: string; value: WorkspaceRecord };
  results: { key: string; value: ResultsRecord };
  snapshots: { key: number; value: Snapshot; indexes: { slug: string } };
  /** The fingerprints of the records that were copied from another database, by that database's name. */
  [migratedStore]: { key: string; value: string[] };
}
export type Database = IDBPDatabase<LockstepSchema>;
export type Transaction<Mode extends IDBTransactionMode> = IDBPTransaction<
  LockstepSchema,
  StoreNames<LockstepSchema>[],
  Mode
>;

/** A connection to the database, which is opened on demand. */
export interface Connection {
  /** Rejects if storage is blocked. */
  open(): Promise<Database>;
  /** Transactions that have begun still finish. */
  close(): void;
}

/** Upgrades the database by one version; version 0 is empty. Only ever append migrations. */
export type Migration = (database: Database, upgrade: Transaction<'versionchange'>) => void;

export const migrations: readonly Migration[] = [
  (database) => {
    database.createObjectStore('workspaces', { keyPath: 'slug' });
    database.createObjectStore('results', { keyPath: 'slug' });
    database
      .createObjectStore('snapshots', { keyPath: 'id', autoIncrement: true })
      .createIndex('slug', 'slug');
    database.createObjectStore(migratedStore);
  },
];
