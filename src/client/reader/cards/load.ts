import type { Card, LessonCards } from '../../../domain/card.ts';
import { FetchError, fetchSiteJson } from '../../loading/fetch-file.ts';
import type { CardIndex } from './queue.ts';

/** A card with the lesson that it comes from. */
export interface LessonCard extends Card {
  lesson: string;
  topic: string;
}

const fetched = new Map<string, Promise<unknown>>();

/** Fetches a file of `/cards/` once; after a failure the next call tries again. */
function load<T>(name: string): Promise<T> {
  const request = (fetched.get(name) ?? fetchSiteJson(`cards/${name}.json`)) as Promise<T>;
  fetched.set(name, request);
  request.catch(() => fetched.delete(name));
  return request;
}

/** Which cards there are. */
export const loadIndex = (): Promise<CardIndex> => load('index');

/** The card with this id; rejects if the site has none, and then asking again, from the index on, helps. */
export async function loadCard(id: string): Promise<LessonCard> {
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
