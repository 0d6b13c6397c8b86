import { portableKey } from '../../../domain/storage-names.ts';
import type { ItemStorage } from '../course-storage.ts';

/**
 * What is known of a card that was rated: times are in ms since 1970, `stability` and `interval` in days; `phase`
 * and `step` say where in FSRS's learning steps it is. All are numbers, so a damaged record is easily told.
 */
export interface Review {
  first: number;
  last: number;
  due: number;
  stability: number;
  difficulty: number;
  interval: number;
  phase: number;
  step: number;
  reps: number;
  lapses: number;
}

/** What is known of each card is kept beside the reading marks, as they are: under a key of its own. */
const prefix = portableKey('card', '');

const fields = {
  first: 0,
  last: 0,
  due: 0,
  stability: 0,
  difficulty: 0,
  interval: 0,
  phase: 0,
  step: 0,
  reps: 0,
  lapses: 0,
} satisfies Review;

/** What is known of a card; undefined if it was never rated, or if what is stored is damaged. */
export function reviewOf(storage: ItemStorage, card: string): Review | undefined {
  return parseReview(storage.getItem(prefix + card) ?? '');
}

/** Reads what is stored of a card; undefined if it is damaged. */
export function parseReview(text: string): Review | undefined {
  try {
    const review = JSON.parse(text) as Review;
    const isValid = Object.keys(fields).every((field) => Number.isFinite(review[field as keyof Review]));
    return isValid ? review : undefined;
  } catch {
    return undefined;
  }
}

/** Stores what is known of a card, or that nothing is; throws what the storage throws when it is full or forbidden. */
export function saveReview(storage: ItemStorage, card: string, review: Review | undefined): void {
  if (review) storage.setItem(prefix + card, JSON.stringify(review));
  else storage.removeItem(prefix + card);
}
