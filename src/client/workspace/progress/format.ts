import type { ResultsRecord } from '../../storage/records.ts';
import { passedStages } from '../verdict/stages.ts';

const dateFormat = new Intl.DateTimeFormat('en', { dateStyle: 'medium' });
const withDate = (what: string, at: Date | number | undefined): string =>
  at === undefined ? what : `${what} ${dateFormat.format(at)}`;

/** What became of a lesson: “read Dec 20, 2026 · 2 of 3 questions”; nothing if nothing did. */
export function formatLessonProgress(read: Date | undefined, answered: readonly Date[], questions: number): string {
  const latest = answered.length > 0 ? Math.max(...answered.map(Number)) : undefined;
  const quiz = `${answered.length} of ${questions} questions`;
  return [read && withDate('read', read), latest && (read ? quiz : withDate(`${quiz},`, latest))]
    .filter(Boolean)
    .join(' · ');
}

/**
 * What became of a stage: “passed Dec 20, 2026”; nothing if it is not passed. Of stages passed before dates were stored,
 * the last submission may have one.
 */
export function formatStageProgress({ passed, passedAt = {}, submit }: ResultsRecord, stage: string): string {
  const last = submit && passedStages(submit.report).includes(stage) ? submit.at : undefined;
  return passed.includes(stage) ? withDate('passed', passedAt[stage] ?? last) : '';
}

/** How much of a kata is solved: “2 of 5 stages”; nothing if none is. */
export function formatKataProgress({ passed }: ResultsRecord, stages: readonly string[]): string {
  const count = stages.filter((stage) => passed.includes(stage)).length;
  if (count === 0) return '';
  return count === stages.length ? `all ${count} stages` : `${count} of ${stages.length} stages`;
}
