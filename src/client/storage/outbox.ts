import { keysIn, type KeyValueStorage } from './course-storage.ts';
import type { ResultsRecord, Snapshot } from './records.ts';

/** What is to be stored once that is possible again; copies are in their order. */
export interface Waiting {
  results: readonly ResultsRecord[];
  snapshots: readonly Snapshot[];
}

export const nothing: Waiting = { results: [], snapshots: [] };
export const isNothing = ({ results, snapshots }: Waiting): boolean =>
  results.length + snapshots.length === 0;

/** Where things wait that IndexedDB does not take: `localStorage`, which has room of its own, and outlives the tab. */
export interface WaitingRoom {
  /** What tabs have left behind that went away. It stays where it is until this tab keeps it. */
  find(): Waiting;
  /** Writes down all that waits in this tab now; false if it is only in memory. */
  keep(waiting: Waiting): boolean;
  /** True if what this tab wrote down was erased by somebody else. */
  isErased(): boolean;
}

const prefix = 'lockstep:waiting:';

/** The waiting room of one tab, under a name of its own. */
export function waitingRoomIn(storage: () => KeyValueStorage, tab: string): WaitingRoom {
  const own = prefix + tab;
  const found = new Map<string, string>();
  let isWritten = false;
  return {
    find() {
      const all = { results: [...nothing.results], snapshots: [...nothing.snapshots] };
      attempt(() => {
        for (const key of keysIn(storage(), prefix)) found.set(key, storage().getItem(key) ?? '');
      });
      for (const text of found.values()) {
        attempt(() => {
          const { results, snapshots } = JSON.parse(text) as Waiting;
          all.results.push(...results);
          all.snapshots.push(...snapshots);
        });
      }
      return all;
    },
    keep: (waiting) =>
      attempt(() => {
        if (isNothing(waiting)) storage().removeItem(own);
        else storage().setItem(own, JSON.stringify(waiting));
        isWritten = !isNothing(waiting);
        for (const [key, text] of found) if (storage().getItem(key) === text) storage().removeItem(key);
        found.clear();
      }),
    isErased: () => isWritten && attempt(() => storage().length) && storage().getItem(own) === null,
  };
}

/** False where storage is forbidden or full. */
function attempt(work: () => unknown): boolean {
  try {
    work();
    return true;
  } catch {
    return false;
  }
}
