import { openDB } from 'idb';
import { databaseName } from '../storage-names.ts';
import { migrateDatabase } from '../legacy/legacy-database.ts';
import { migrations, type Database, type LockstepSchema, type Migration } from './schema.ts';

/**
 * Returns a function that resolves to the open database, and reopens it if the connection was closed. It rejects if
 * storage is blocked. `onClosed` is called when the browser closes the connection, as it does when the site's data
 * is cleared.
 */
export function createConnector(
  steps: readonly Migration[] = migrations,
  onClosed: () => void = () => undefined,
): () => Promise<Database> {
  let current: Promise<Database> | undefined;
  const reset = () => {
    current = undefined;
  };
  const open = async (): Promise<Database> => {
    const database = await openDB<LockstepSchema>(databaseName, steps.length, {
      upgrade(upgraded, from, _to, transaction) {
        for (const step of steps.slice(from)) step(upgraded, transaction);
      },
      // A tab with a newer version of the site cannot upgrade the database until this connection closes.
      blocking(_current, _blocked, event) {
        (event.target as IDBDatabase).close();
        reset();
      },
      terminated() {
        reset();
        onClosed();
      },
    });
    await migrateDatabase(database).catch((error: unknown) => {
      database.close();
      throw error;
    });
    return database;
  };
  return () => {
    current ??= open().catch((error: unknown) => {
      reset();
      throw error;
    });
    return current;
  };
}
