import { portableKey } from '../../../domain/storage-names.ts';
import { keysIn, type ItemStorage, type KeyValueStorage } from '../course-storage.ts';
import { parseReview } from './reviews.ts';
import { parseTimestamped } from './timestamped.ts';

/** Values by their keys, as they are stored. */
export type ProgressItems = Readonly<Record<string, string>>;

const isoTimestamp = (value: string): number | undefined => parseTimestamped(value)?.at.getTime();

/** All kinds of what the reader's pages store, and how new a value is; undefined if it is damaged. */
const timestampParsers: Readonly<Record<string, (value: string) => number | undefined>> = {
  [portableKey('read', '')]: isoTimestamp,
  [portableKey('place', '')]: isoTimestamp,
  [portableKey('quiz', '')]: isoTimestamp,
  [portableKey('card', '')]: (value) => parseReview(value)?.last,
};

function timestampOf(key: string, value: string): number | undefined {
  const kind = Object.keys(timestampParsers).find((prefix) => key.startsWith(prefix));
  return kind === undefined ? undefined : timestampParsers[kind]?.(value);
}

/** What was read, answered and remembered in this browser. */
export const readProgress = (storage: KeyValueStorage): ProgressItems =>
  Object.fromEntries(
    Object.keys(timestampParsers)
      .flatMap((prefix) => keysIn(storage, prefix))
      .map((key) => [key, storage.getItem(key) ?? '']),
  );

/** Takes over those notes that are newer than what is stored; throws what the storage throws when it is full or forbidden. */
export function mergeProgress(storage: ItemStorage, items: ProgressItems): void {
  for (const [key, value] of Object.entries(items)) {
    const theirs = timestampOf(key, value);
    const mine = timestampOf(key, storage.getItem(key) ?? '');
    if (theirs !== undefined && theirs > (mine ?? -Infinity)) storage.setItem(key, value);
  }
}
