import { readCards } from '../../loaders/cards/cards.ts';

/** The ids of each lesson's cards: enough to count what is due. */
export async function GET(): Promise<Response> {
  const lessons = (await readCards()).flatMap((part) => part.lessons);
  return Response.json(
    Object.fromEntries(lessons.map(({ lesson, cards }) => [lesson, cards.map(({ id }) => id)])),
  );
}
