import { readCards } from '../../../loaders/cards/cards.ts';

/** The card IDs of each lesson's questions, in the order of the numbers under which answers are stored. */
export async function GET(): Promise<Response> {
  const lessons = (await readCards()).flatMap((part) => part.lessons);
  return Response.json(
    Object.fromEntries(lessons.map(({ lesson, questions }) => [lesson, questions.map(({ id }) => id)])),
  );
}
