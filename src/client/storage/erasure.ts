/**
 * No tab can reach the `sessionStorage` of another, with its drafts and notes that wait. So erasing leaves its
 * time in `localStorage`, and each tab empties its own when it finds a time that is new to it: at once, or when it wakes up.
 */
import { keysIn, localItems, sessionItems } from './course-storage.ts';
import { hasLegacyKeys, removeLegacyKeys } from './legacy-keys.ts';

const key = 'lockstep:erased';
const erased = 'lockstep:erased';

/** Empties this tab's storage, and lets all others do the same. Does nothing where storage is forbidden. */
export function eraseInAllTabs(): void {
  quietly(() => {
    clearSessionStorage();
    localItems.setItem(key, new Date().toISOString());
  });
}

/** Calls back when all was erased while this page was open: what it shows may be a draft. */
export function onErased(listener: () => void): void {
  addEventListener(erased, listener);
}

/** To be called before anything reads this tab's storage. */
export function followErasures(): void {
  let known = applyLastErasure();
  const check = (): void => {
    const last = applyLastErasure();
    if (last === undefined || last === known) return;
    known = last;
    dispatchEvent(new Event(erased));
  };
  // A page that was frozen, or kept for the back button, has heard no `storage` event.
  for (const kind of ['storage', 'pageshow', 'visibilitychange']) addEventListener(kind, check);
}

/** Gives the time of the last erasure, after which this tab's storage has been emptied. */
function applyLastErasure(): string | undefined {
  return quietly(() => {
    const last = localItems.getItem(key) ?? undefined;
    if (last !== undefined && last !== sessionItems.getItem(key)) {
      clearSessionStorage();
      sessionItems.setItem(key, last);
    }
    return last;
  });
}

function clearSessionStorage(): void {
  for (const name of keysIn(sessionItems, 'lockstep:')) sessionItems.removeItem(name);
  if (!hasLegacyKeys(localStorage)) removeLegacyKeys(sessionStorage);
}

function quietly<T>(work: () => T): T | undefined {
  try {
    return work();
  } catch {
    return undefined; // Storage is forbidden: nothing was kept.
  }
}
