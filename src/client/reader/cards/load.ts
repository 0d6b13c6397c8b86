import type { Card, LessonCards } from '../../../domain/card.ts';
import { FetchError, fetchSiteJson } from '../../loading/fetch-file.ts';
import type { CardIndex } from './queue.ts';

/** A card with the lesson that it comes from. */
export interface TaughtCard extends Card {
  lesson: string;
  topic: string;
}

const fetched = new Map<string, Promise<unknown>>();

/** Fetches a file of `/cards/` once; after a failure the next call tries again. */
function load<T>(name: string): Promise<T> {
  const answer = (fetched.get(name) ?? fetchSiteJson(`cards/${name}.json`)) as Promise<T>;
  fetched.set(name, answer);
  answer.catch(() => fetched.delete(name));
  return answer;
}

/** Which cards there are. */
export const loadIndex = (): Promise<CardIndex> => load('index');

/** The card with this id; rejects if the site has none, and then asking again, from the index on, helps. */
export async function loadCard(id: string): Promise<TaughtCard> {
  const [part = ''] = id.split('/');
  const lessons = await load<LessonCards[]>(part);
  const found = lessons
    .flatMap(({ lesson, topic, cards }) => cards.map((card) => ({ ...card, lesson, topic })))
    .find((card) => card.id === id);
  if (found) return found;
  // The index is from before a deployment.
  fetched.clear();
  throw new FetchError(`There is no card ${id}.`);
}
