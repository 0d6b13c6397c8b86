import type { Kata } from '../domain/kata.ts';

/** What the stages with these ids are worth, with two decimals at most. Without `points` in `kata.json`, all stages share 100. */
export function countPoints({ stages }: Kata, ids: readonly string[]): number {
  const worth = stages.filter(({ id }) => ids.includes(id));
  if (stages.some(({ points }) => points !== undefined)) {
    return worth.reduce((sum, { points = 0 }) => sum + points, 0);
  }
  return Math.round((worth.length / stages.length) * 10_000) / 100;
}

/** What all stages are worth. */
export const allPoints = (kata: Kata): number =>
  countPoints(
    kata,
    kata.stages.map(({ id }) => id),
  );
