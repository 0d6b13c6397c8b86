import { createEmptyCard, fsrs, Rating, StrategyMode, type Card as FsrsCard, type Grade } from 'ts-fsrs';
import type { Review } from '../../../browser/storage/progress/reviews.ts';

/** From worst to best. */
export const ratings = ['again', 'hard', 'good', 'easy'] as const;
export type CardRating = (typeof ratings)[number];

/** Only a forgotten card returns in the same session. Every other rating moves the card to another day. */
const shortSteps = () => ({ [Rating.Again]: { scheduled_minutes: 10, next_step: 0 } });
// Fuzz spreads the cards of one lesson over several days.
const scheduler = fsrs({ enable_fuzz: true }).useStrategy(StrategyMode.LEARNING_STEPS, shortSteps);

const grades: Record<CardRating, Grade> = {
  again: Rating.Again,
  hard: Rating.Hard,
  good: Rating.Good,
  easy: Rating.Easy,
};

/** The review that each rating would produce at `now`. `review` is undefined for a new card. */
export function previewRatings(review: Review | undefined, now: Date): Record<CardRating, Review> {
  const preview = scheduler.repeat(review ? toFsrsCard(review) : createEmptyCard(now), now);
  const first = review?.first ?? now.getTime();
  const after = (rating: CardRating): Review => toReview(preview[grades[rating]].card, first, now);
  return { again: after('again'), hard: after('hard'), good: after('good'), easy: after('easy') };
}

const toFsrsCard = ({ last, due, interval, phase, step, ...rest }: Review): FsrsCard => ({
  ...rest,
  due: new Date(due),
  last_review: new Date(last),
  state: phase,
  learning_steps: step,
  scheduled_days: interval,
  elapsed_days: 0, // FSRS recomputes it from `last_review`.
});

const toReview = (card: FsrsCard, first: number, now: Date): Review => ({
  first,
  last: now.getTime(),
  due: card.due.getTime(),
  stability: card.stability,
  difficulty: card.difficulty,
  interval: card.scheduled_days,
  phase: card.state,
  step: card.learning_steps,
  reps: card.reps,
  lapses: card.lapses,
});
