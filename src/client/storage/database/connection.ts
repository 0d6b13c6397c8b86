import { openDB } from 'idb';
import { databaseName } from '../../../domain/storage-names.ts';
import { migrateDatabase } from '../legacy/legacy-database.ts';
import { migrations, type Database, type LockstepSchema, type Migration } from './schema.ts';

/**
 * Returns a function that gives the open database, opening it again after the browser has closed it or a
 * newer version of the site has asked for it. It rejects where the browser keeps no data for this site. `onClosed` is
 * called when the browser has closed it by itself, as it does when somebody clears the site's data.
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
      // Another tab runs a newer version of the site: give way, or it waits for ever.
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
