import { portableKey } from '../../../domain/storage-names.ts';
import type { ItemStorage } from '../course-storage.ts';
import { parseTimestamped, formatTimestamped } from './timestamped.ts';

/**
 * Which lessons were marked as read, each under a key of its own: two tabs never overwrite one another, and one
 * damaged mark spoils no other. A mark's value is the moment it was made, as an ISO 8601 date; one that was taken away says
 * so and when, or an older export would bring it back.
 */
const prefix = portableKey('read', '');
const unread = 'unread';

/** When `lesson` was marked as read; undefined if it was not, or if the mark is no date. */
export function readDateOf(storage: ItemStorage, lesson: string): Date | undefined {
  const mark = parseTimestamped(storage.getItem(prefix + lesson));
  return mark?.detail === unread ? undefined : mark?.at;
}

/** How many lessons are marked as read in notes that are taken elsewhere. */
export const countRead = (items: Readonly<Record<string, string>>): number =>
  Object.entries(items).filter(([key, value]) => key.startsWith(prefix) && parseTimestamped(value)?.detail !== unread)
    .length;

/** Marks `lesson` as read; throws what the storage throws when it is full or forbidden. */
export function markRead(storage: ItemStorage, lesson: string, now: Date): void {
  storage.setItem(prefix + lesson, now.toISOString());
}

/** Takes the mark away. */
export function markUnread(storage: ItemStorage, lesson: string, now: Date): void {
  storage.setItem(prefix + lesson, formatTimestamped({ at: now, detail: unread }));
}
