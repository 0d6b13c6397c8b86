import type { Files } from '../../domain/files.ts';
import { keysIn, type KeyValueStorage } from './course-storage.ts';

/** Text that a tab had not saved when it went away; `base` is the revision that it had grown from. */
export interface Unsaved {
  files: Files;
  base: number;
  kataVersion: number;
}

/**
 * Keeps the text that a tab could not save, or not before it was closed, for whoever opens the kata next. It is in
 * `localStorage`: that has room of its own, and its writes are done when they return, unlike IndexedDB's.
 */
export interface Journal {
  write(unsaved: Unsaved): void;
  /** The words of every tab that went away. They stay where they are. */
  find(): Unsaved[];
  /** Some of the words found are in this tab's text now, or kept elsewhere: the next `clear` removes them. */
  take(found: Unsaved): void;
  /** Removes this tab's own words and those that it has taken: they are saved. */
  clear(): void;
}

const allJournals = 'lockstep:unsaved:';

/** The journal of one tab, under a name of its own: tabs that close together do not overwrite each other. */
export function journalIn(storage: () => KeyValueStorage, slug: string, tab: string): Journal {
  const prefix = `${allJournals}${slug}:`;
  const key = prefix + tab;
  const places = new Map<Unsaved, { key: string; text: string }>();
  const taken: { key: string; text: string }[] = [];
  return {
    write: (unsaved) => quietly(() => storage().setItem(key, JSON.stringify(unsaved))),
    find() {
      places.clear();
      quietly(() => {
        for (const each of keysIn(storage(), prefix)) {
          const text = storage().getItem(each) ?? '';
          quietly(() => places.set(JSON.parse(text) as Unsaved, { key: each, text }));
        }
      });
      return [...places.keys()];
    },
    take(found) {
      const place = places.get(found);
      if (place) taken.push(place);
    },
    clear: () =>
      quietly(() => {
        storage().removeItem(key);
        // A tab that is still there may have written anew.
        for (const place of taken.splice(0))
          if (storage().getItem(place.key) === place.text) storage().removeItem(place.key);
      }),
  };
}

/** The last words on any kata that nobody has taken back yet; they stay where they are. */
export function allUnsavedCode(storage: KeyValueStorage): (Unsaved & { slug: string })[] {
  const found: (Unsaved & { slug: string })[] = [];
  for (const key of keysIn(storage, allJournals)) {
    const [slug = ''] = key.slice(allJournals.length).split(':');
    quietly(() => found.push({ slug, ...(JSON.parse(storage.getItem(key) ?? '') as Unsaved) }));
  }
  return found;
}

/** The journal is a second net below IndexedDB, which reports its own failures: here nobody is left to be told. */
function quietly(work: () => unknown): void {
  try {
    work();
  } catch {
    // Storage is forbidden or full.
  }
}
