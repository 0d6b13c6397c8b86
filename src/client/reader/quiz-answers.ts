import { parseDated, writeDated } from '../storage/dated.ts';
import type { MarkStorage } from '../storage/read-marks.ts';

const keyOf = (lesson: string, question: number): string => `lockstep:quiz:${lesson}/${question}`;

/** Notes that the right answer to a question of `lesson`, counted from 0, was found at the given try. */
export function keepAnswer(
  storage: MarkStorage,
  lesson: string,
  question: number,
  { at, tries }: { at: Date; tries: number },
): void {
  storage.setItem(keyOf(lesson, question), writeDated({ at, says: String(tries) }));
}

/** When each question of `lesson` that was answered was answered last; it has `questions` of them now. */
export function answersIn(storage: MarkStorage, lesson: string, questions: number): Date[] {
  return Array.from({ length: questions }, (_, question) => storage.getItem(keyOf(lesson, question))).flatMap(
    (value) => parseDated(value)?.at ?? [],
  );
}
