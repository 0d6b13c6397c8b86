import type { LedgerEntry, StoredEntry } from '../results/ledger-entry.ts';
import type { Gradebook, EntryOrigin } from './gradebook.ts';

/** Passes each student's entries to `print` as soon as all of their `expected` attempts are graded. */
export function createRowPrinter(
  gradebook: Gradebook,
  expected: readonly EntryOrigin[],
  print: (entry: LedgerEntry) => void,
) {
  const pending = new Map<string, number>();
  for (const owner of expected.flatMap(gradebook.ownersOf)) pending.set(owner, (pending.get(owner) ?? 0) + 1);
  const graded = new Set<StoredEntry>();
  const printOwner = async (owner: string): Promise<void> => {
    pending.delete(owner);
    for await (const { entry, attempts } of gradebook.entriesOf(owner))
      if (attempts.some((one) => graded.has(one))) print(entry);
  };
  /** For an attempt that was graded again, and is not one of the `expected`. */
  const replace = (stored: StoredEntry): void => {
    gradebook.add(stored);
    graded.add(stored);
    for (const owner of gradebook.ownersOf(stored)) pending.set(owner, pending.get(owner) ?? 0);
  };
  return {
    replace,
    add: async (stored: StoredEntry): Promise<void> => {
      replace(stored);
      for (const owner of gradebook.ownersOf(stored)) {
        const left = (pending.get(owner) ?? 1) - 1;
        if (left > 0) pending.set(owner, left);
        else await printOwner(owner);
      }
    },
    /** Prints the rest. An expected attempt never arrives if its file was removed during the run. */
    async flush(): Promise<void> {
      for (const owner of [...pending.keys()]) await printOwner(owner);
    },
  };
}
