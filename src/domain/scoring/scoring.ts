import { z } from '../zod.ts';

/** How much a core test and an edge test count within their stage. */
export const weightsSchema = z.strictObject({
  core: z.number().positive().max(1_000_000),
  edge: z.number().min(0).max(1_000_000),
});
export type Weights = z.infer<typeof weightsSchema>;

export const allOrNothing = 'all-or-nothing';

/** How a stage earns its points: all at once, or test by test with these weights. */
export const scoringSchema = z.union([z.literal(allOrNothing), weightsSchema]);
export type Scoring = z.infer<typeof scoringSchema>;

/** The weights for partial credit, if the scoring gives any. */
export const weightsOf = (scoring: Scoring): Weights | undefined =>
  scoring === allOrNothing ? undefined : scoring;

/** The scoring in words, for students and instructors. */
export function describeScoring(scoring: Scoring, kind: 'kata' | 'challenge'): string {
  if (kind === 'challenge')
    return scoring === allOrNothing
      ? 'A design earns its points only if it passes every test within the budget.'
      : 'Within the budget, a design earns points for each passed test that the starting design fails.';
  if (scoring === allOrNothing)
    return 'A stage earns its points only if all its tests pass, including the edge cases.';
  if (scoring.edge === 0)
    return 'A stage’s points are shared among its core tests. Edge cases earn no points.';
  const ratio = `${String(scoring.core)}:${String(scoring.edge)}`;
  return `A stage’s points are shared among its tests, with core tests and edge cases weighted ${ratio}.`;
}
