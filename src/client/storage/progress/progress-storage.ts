import { keysIn, localItems, sessionItems, type KeyValueStorage } from '../course-storage.ts';
import { mergeProgress, type ProgressItems } from './progress-items.ts';
import type { ItemStorage } from './read-marks.ts';

/**
 * Where notes are read and written. One for which `localStorage` has no room waits in `sessionStorage`, which has its own
 * and outlives the page, and moves by itself once there is room. `setItem` throws only where neither takes it.
 */
export interface ProgressStorage extends ItemStorage {
  /** The notes that wait: they would be lost with this tab. */
  waiting(): ProgressItems;
  /** Moves what waits; each note leaves its place only when it is in the next. */
  settle(): void;
}

/** Said while notes wait. */
export const notSavedMessage =
  'This is not saved yet: the browser has no room. Free some before you close this tab; the rest happens by itself.';

const prefix = 'lockstep:waiting-note:';

/** The two are asked for at each call: a browser may refuse even to name them. */
export function createProgressStorage(lasting: () => ItemStorage, passing: () => KeyValueStorage): ProgressStorage {
  const keys = (): string[] => {
    try {
      return keysIn(passing(), prefix);
    } catch {
      return [];
    }
  };
  return {
    getItem: (key) =>
      (keys().includes(prefix + key) ? passing().getItem(prefix + key) : null) ?? lasting().getItem(key),
    setItem(key, value) {
      try {
        lasting().setItem(key, value);
      } catch {
        passing().setItem(prefix + key, value);
        return;
      }
      if (keys().includes(prefix + key)) passing().removeItem(prefix + key);
    },
    removeItem(key) {
      if (keys().includes(prefix + key)) passing().removeItem(prefix + key);
      lasting().removeItem(key);
    },
    waiting: () =>
      Object.fromEntries(keys().map((key) => [key.slice(prefix.length), passing().getItem(key) ?? ''])),
    settle() {
      for (const key of keys()) {
        mergeProgress(lasting(), { [key.slice(prefix.length)]: passing().getItem(key) ?? '' });
        passing().removeItem(key);
      }
    },
  };
}

/** The reader's notes in this browser. */
export const progressStorage = createProgressStorage(
  () => localItems,
  () => sessionItems,
);

const retryDelayMs = 5_000;

function settleLater(): void {
  try {
    progressStorage.settle();
  } catch {
    // There is still no room.
  }
  setTimeout(settleLater, retryDelayMs);
}
if (typeof document !== 'undefined') settleLater();
