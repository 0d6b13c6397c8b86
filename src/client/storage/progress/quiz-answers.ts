import { portableKey } from '../../../domain/storage-names.ts';
import type { ItemStorage } from '../course-storage.ts';
import { parseTimestamped, formatTimestamped } from './timestamped.ts';

const keyOf = (lesson: string, question: number): string => portableKey('quiz', `${lesson}/${question}`);

/** Notes that the right answer to a question of `lesson`, counted from 0, was found at the given try. */
export function saveAnswer(
  storage: ItemStorage,
  lesson: string,
  question: number,
  { at, tries }: { at: Date; tries: number },
): void {
  storage.setItem(keyOf(lesson, question), formatTimestamped({ at, detail: String(tries) }));
}

/** When each question of `lesson` that was answered was answered last; it has `questions` of them now. */
export function answerDatesIn(storage: ItemStorage, lesson: string, questions: number): Date[] {
  return Array.from({ length: questions }, (_, question) => storage.getItem(keyOf(lesson, question))).flatMap(
    (value) => parseTimestamped(value)?.at ?? [],
  );
}
