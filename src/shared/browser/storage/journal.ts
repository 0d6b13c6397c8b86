/**
 * A write that fails is recorded in a journal and retried with `retryLater`, by this page or the next. Journals are in
 * Web Storage, which has its own quota and is synchronous, so it can still be written while a page unloads. They never
 * throw: the original failure has already been reported.
 */
import type { Files } from '../../domain/files.ts';
import { portableKey } from './storage-names.ts';
import { keysIn, localItems, tryStorage, tryWrite, type KeyValueStorage } from './course-storage.ts';

type JournalName = 'unsaved' | 'waiting' | 'waiting-note';

interface JournalEntry {
  id: string;
  text: string;
}

export interface StorageJournal {
  /** Null if there is no such entry; undefined if storage is blocked. */
  read(id: string): string | null | undefined;
  entries(): JournalEntry[];
  /** Returns false if storage is blocked or full. */
  write(id: string, text: string): boolean;
  remove(id: string): void;
}

export function openJournal(storage: KeyValueStorage, name: JournalName): StorageJournal {
  const prefix = portableKey(name, '');
  const read: StorageJournal['read'] = (id) => tryStorage(() => storage.getItem(prefix + id));
  return {
    read,
    entries: () =>
      (tryStorage(() => keysIn(storage, prefix)) ?? [])
        .map((key) => key.slice(prefix.length))
        .map((id) => ({ id, text: read(id) ?? '' })),
    write: (id, text) => tryWrite(() => storage.setItem(prefix + id, text)),
    remove: (id) => tryStorage(() => storage.removeItem(prefix + id)),
  };
}

/** A journal with one entry per tab, so that tabs that close together do not overwrite each other. */
export interface TabJournal<T> {
  /** The entries of all tabs, open or closed. Reading does not remove them. */
  readAll(): T[];
  /** Takes responsibility for a value from `readAll`: the next successful `write` or `clear` removes its entry. */
  claim(value: T): void;
  /** Replaces this tab's entry. Returns false if storage is blocked or full. */
  write(value: T): boolean;
  /** Removes this tab's entry, once its contents are stored. */
  clear(): void;
  /** Whether this tab's entry was removed from outside: erased, or claimed by another tab. */
  wasRemoved(): boolean;
}

const thisTab = Math.random().toString(36).slice(2);

/** The entries' IDs are `idPrefix` followed by a tab's ID. */
export function tabJournal<T extends object>(
  journal: StorageJournal,
  idPrefix = '',
  tab: string = thisTab,
): TabJournal<T> {
  const ownId = idPrefix + tab;
  const sources = new WeakMap<T, JournalEntry>();
  const claimed: JournalEntry[] = [];
  let hasEntry = false;
  const removeClaimed = (): void => {
    // A tab that is still open may have written a newer entry.
    for (const { id, text } of claimed.splice(0)) if (journal.read(id) === text) journal.remove(id);
  };
  return {
    readAll: () =>
      journal.entries().flatMap((entry) => {
        const value = entry.id.startsWith(idPrefix) ? parse<T>(entry) : undefined;
        if (value) sources.set(value, entry);
        return value ? [value] : [];
      }),
    claim(value) {
      const entry = sources.get(value);
      if (entry && entry.id !== ownId) claimed.push(entry);
    },
    write(value) {
      if (!journal.write(ownId, JSON.stringify(value))) return false;
      hasEntry = true;
      removeClaimed();
      return true;
    },
    clear() {
      journal.remove(ownId);
      hasEntry = false;
      removeClaimed();
    },
    wasRemoved: () => hasEntry && journal.read(ownId) === null,
  };
}

/** Undefined for a corrupt entry. */
function parse<T extends object>({ text }: JournalEntry): T | undefined {
  const value: unknown = tryStorage(() => JSON.parse(text));
  return value instanceof Object ? (value as T) : undefined;
}

/** Files that a tab has not saved. `base` is the revision that they were edited from. */
export interface UnsavedCode {
  files: Files;
  base: number;
  kataVersion: number;
}

/** The journal of one kata's code, or of the lab's designs. */
export const codeJournal = (
  slug: string,
  storage: KeyValueStorage = localItems,
  tab?: string,
): TabJournal<UnsavedCode> => tabJournal(openJournal(storage, 'unsaved'), `${slug}:`, tab);

/** The unsaved code of every kata. */
export const allUnsavedCode = (storage: KeyValueStorage): (UnsavedCode & { slug: string })[] =>
  openJournal(storage, 'unsaved')
    .entries()
    .flatMap((entry) => {
      const [slug = ''] = entry.id.split(':');
      const code = parse<UnsavedCode>(entry);
      return code ? [{ slug, ...code }] : [];
    });
