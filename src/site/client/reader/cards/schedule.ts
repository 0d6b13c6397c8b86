import {
  createEmptyCard,
  fsrs,
  Rating,
  StrategyMode,
  type Card as FsrsCard,
  type Grade,
  type State,
} from 'ts-fsrs';
import type { CardReview } from '../../../../shared/browser/storage/progress/reviews.ts';
import { startOfDay } from './queue.ts';

/** From worst to best. */
export const ratings = ['again', 'hard', 'good', 'easy'] as const;
export type CardRating = (typeof ratings)[number];

/** Only a forgotten card returns in the same session. Every other rating moves the card to another day. */
const shortSteps = () => ({ [Rating.Again]: { scheduledMinutes: 10, nextStep: 0 } });
// Fuzz spreads the cards of one lesson over several days.
const scheduler = fsrs({ enable_fuzz: true }).useStrategy(StrategyMode.LEARNING_STEPS, shortSteps);

const grades: Record<CardRating, Grade> = {
  again: Rating.Again,
  hard: Rating.Hard,
  good: Rating.Good,
  easy: Rating.Easy,
};

/** The review that each rating would produce at `now`. `review` is undefined for a new card. */
export function previewRatings(review: CardReview | undefined, now: Date): Record<CardRating, CardReview> {
  const preview = scheduler.repeat(review ? toFsrsCard(review, now) : createEmptyCard(now), now);
  const first = review?.first ?? now.getTime();
  const after = (rating: CardRating): CardReview => toReview(preview[grades[rating]].card, first, now);
  return { again: after('again'), hard: after('hard'), good: after('good'), easy: after('easy') };
}

const dayMs = 86_400_000;

/**
 * The time to give FSRS as that of the last review. FSRS counts the midnights in UTC since then, and this makes it
 * count the reader's. A review that a wrong clock has dated in the future counts as today's.
 */
function lastReviewForFsrs(last: number, now: Date): Date {
  const days = Math.round((startOfDay(now, 0) - startOfDay(new Date(last), 0)) / dayMs);
  return new Date(now.getTime() - Math.max(0, days) * dayMs);
}

/** When a card is due. FSRS adds 24 hours a day, which can give the wrong date when the clocks change. */
function dueTime({ due, scheduled_days: days }: FsrsCard, now: Date): number {
  if (days === 0) return due.getTime();
  return new Date(now).setDate(now.getDate() + days);
}

const toFsrsCard = ({ last, due, interval, phase, step, ...rest }: CardReview, now: Date): FsrsCard => ({
  ...rest,
  due: new Date(due),
  last_review: lastReviewForFsrs(last, now),
  state: phase as State,
  learning_steps: step,
  scheduled_days: interval,
});

const toReview = (card: FsrsCard, first: number, now: Date): CardReview => ({
  first,
  last: now.getTime(),
  due: dueTime(card, now),
  stability: card.stability,
  difficulty: card.difficulty,
  interval: card.scheduled_days,
  phase: card.state,
  step: card.learning_steps,
  reps: card.reps,
  lapses: card.lapses,
});
