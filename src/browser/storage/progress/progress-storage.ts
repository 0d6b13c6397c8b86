import { localItems, sessionItems, tryStorage, type ItemStorage } from '../course-storage.ts';
import { openJournal, type Journal } from '../journal.ts';
import { retryLater, type Retry } from '../retry.ts';
import { withFormerLessons } from './former-lessons.ts';
import { mergeProgress, type ProgressItems } from './progress-items.ts';

/** Stores reading progress. A failed write is journalled and retried; `setItem` throws only if the journal fails too. */
interface ProgressStorage extends ItemStorage {
  /** The journalled items, which are lost if the tab closes. */
  pending(): ProgressItems;
  /** Stores the journalled items. If that fails, it schedules a retry and throws. */
  flush(): void;
}

export const notSavedMessage =
  'Not saved yet: the browser’s storage is full. Free some space before you close this tab; saving is retried automatically.';

export function createProgressStorage(storage: ItemStorage, journal: Journal, retry: Retry): ProgressStorage {
  const retryFlush = (): void => tryStorage(flush);
  const flush = (): void => {
    try {
      for (const { id, text } of journal.entries()) {
        mergeProgress(storage, { [id]: text });
        journal.remove(id);
      }
    } catch (error) {
      retry(retryFlush);
      throw error;
    }
  };
  return {
    getItem: (key) => journal.read(key) ?? storage.getItem(key),
    setItem(key, value) {
      try {
        storage.setItem(key, value);
        journal.remove(key);
      } catch (error) {
        if (!journal.write(key, value)) throw error;
        retry(retryFlush);
      }
    },
    removeItem(key) {
      journal.remove(key);
      storage.removeItem(key);
    },
    pending: () => Object.fromEntries(journal.entries().map(({ id, text }) => [id, text])),
    flush,
  };
}

/** Progress is in `localStorage`, so its journal is in `sessionStorage`, which has a separate quota. */
export const progressStorage = withFormerLessons(
  createProgressStorage(localItems, openJournal(sessionItems, 'waiting-note'), retryLater),
);

if (typeof document !== 'undefined') {
  // Another page of this tab may have left items in the journal, also while this one was in the back/forward cache.
  tryStorage(progressStorage.flush);
  addEventListener('pageshow', () => tryStorage(progressStorage.flush));
}
