import type { Kata } from '../domain/kata.ts';

/** What the stages with these ids are worth, with two decimals at most. Without `points` in `kata.json`, all stages share 100. */
export function countPoints({ stages }: Kata, ids: readonly string[]): number {
  const counted = stages.filter(({ id }) => ids.includes(id));
  if (stages.some(({ points }) => points !== undefined)) {
    return counted.reduce((sum, { points = 0 }) => sum + points, 0);
  }
  return Math.round((counted.length / stages.length) * 10_000) / 100;
}

/** What all stages are worth. */
export const maxPoints = (kata: Kata): number =>
  countPoints(
    kata,
    kata.stages.map(({ id }) => id),
  );
