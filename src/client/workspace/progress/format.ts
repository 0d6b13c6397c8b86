import type { ResultsRecord } from '../../storage/records.ts';
import { passedStages } from '../verdict/stages.ts';

const dateFormat = new Intl.DateTimeFormat('en', { dateStyle: 'medium' });
const withDate = (what: string, at: Date | number | undefined): string =>
  at === undefined ? what : `${what} ${dateFormat.format(at)}`;

/** “read Dec 20, 2026 · 2 of 3 questions”. Empty if there is no progress. */
export function formatLessonProgress(
  read: Date | undefined,
  answered: readonly Date[],
  questions: number,
): string {
  const latest = answered.length > 0 ? Math.max(...answered.map(Number)) : undefined;
  const quiz = `${answered.length} of ${questions} questions`;
  return [read && withDate('read', read), latest && (read ? quiz : withDate(`${quiz},`, latest))]
    .filter(Boolean)
    .join(' · ');
}

/**
 * “passed Dec 20, 2026”. Empty if the stage is not passed. For a pass recorded before dates were stored, it uses the
 * date of the last submission.
 */
export function formatStageProgress({ passed, passedAt = {}, submit }: ResultsRecord, stage: string): string {
  const last = submit && passedStages(submit.report).includes(stage) ? submit.at : undefined;
  return passed.includes(stage) ? withDate('passed', passedAt[stage] ?? last) : '';
}

/** “2 of 5 stages”. Empty if no stage is passed. */
export function formatKataProgress({ passed }: ResultsRecord, stages: readonly string[]): string {
  const count = stages.filter((stage) => passed.includes(stage)).length;
  if (count === 0) return '';
  return count === stages.length ? `all ${count} stages` : `${count} of ${stages.length} stages`;
}
