import { parseDated, writeDated } from './dated.ts';

/**
 * Which lessons were marked as read, each under a key of its own: two tabs never overwrite one another, and one
 * damaged mark spoils no other. A mark's value is the moment it was made, as an ISO 8601 date; one that was taken away says
 * so and when, or an older export would bring it back.
 */
const prefix = 'lockstep:read:';
const unread = 'unread';

export type MarkStorage = Pick<Storage, 'getItem' | 'setItem' | 'removeItem'>;

/** When `lesson` was marked as read; undefined if it was not, or if the mark is no date. */
export function readOn(storage: MarkStorage, lesson: string): Date | undefined {
  const mark = parseDated(storage.getItem(prefix + lesson));
  return mark?.says === unread ? undefined : mark?.at;
}

/** How many lessons are marked as read in notes that are taken elsewhere. */
export const countRead = (notes: Readonly<Record<string, string>>): number =>
  Object.entries(notes).filter(([key, value]) => key.startsWith(prefix) && parseDated(value)?.says !== unread)
    .length;

/** Marks `lesson` as read; throws what the storage throws when it is full or forbidden. */
export function markRead(storage: MarkStorage, lesson: string, now: Date): void {
  storage.setItem(prefix + lesson, now.toISOString());
}

/** Takes the mark away. */
export function unmarkRead(storage: MarkStorage, lesson: string, now: Date): void {
  storage.setItem(prefix + lesson, writeDated({ at: now, says: unread }));
}
