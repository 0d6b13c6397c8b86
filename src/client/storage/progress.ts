import { keysIn, type KeyValueStorage } from './course-storage.ts';
import { parseReview } from './reviews.ts';
import { parseDated } from './dated.ts';
import type { MarkStorage } from './read-marks.ts';

/** Values by their keys, as they are stored. */
export type Notes = Readonly<Record<string, string>>;

const dated = (value: string): number | undefined => parseDated(value)?.at.getTime();

/** All kinds of what the reader's pages store, and how new a value is; undefined if it is damaged. */
const kinds: Readonly<Record<string, (value: string) => number | undefined>> = {
  'lockstep:read:': dated,
  'lockstep:place:': dated,
  'lockstep:quiz:': dated,
  'lockstep:card:': (value) => parseReview(value)?.last,
};

function ageOf(key: string, value: string): number | undefined {
  const kind = Object.keys(kinds).find((prefix) => key.startsWith(prefix));
  return kind === undefined ? undefined : kinds[kind]?.(value);
}

/** What was read, answered and remembered in this browser. */
export const readNotes = (storage: KeyValueStorage): Notes =>
  Object.fromEntries(
    Object.keys(kinds)
      .flatMap((prefix) => keysIn(storage, prefix))
      .map((key) => [key, storage.getItem(key) ?? '']),
  );

/** Takes over those notes that are newer than what is stored; throws what the storage throws when it is full or forbidden. */
export function mergeNotes(storage: MarkStorage, notes: Notes): void {
  for (const [key, value] of Object.entries(notes)) {
    const theirs = ageOf(key, value);
    const mine = ageOf(key, storage.getItem(key) ?? '');
    if (theirs !== undefined && theirs > (mine ?? -Infinity)) storage.setItem(key, value);
  }
}
