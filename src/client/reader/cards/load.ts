import type { Card, LessonCards } from '../../../domain/course/card.ts';
import { FetchError, fetchSiteJson } from '../../loading/fetch-file.ts';
import type { CardIndex } from './queue.ts';

/** A card with the lesson that it comes from. */
export interface LessonCard extends Card {
  lesson: string;
  topic: string;
}

const fetched = new Map<string, Promise<unknown>>();

/** Fetches a file in `/cards/` once. A failure is not cached. */
function load<T>(name: string): Promise<T> {
  const request = (fetched.get(name) ?? fetchSiteJson(`cards/${name}.json`)) as Promise<T>;
  fetched.set(name, request);
  request.catch(() => fetched.delete(name));
  return request;
}

export const loadIndex = (): Promise<CardIndex> => load('index');

/** Rejects if the card does not exist. The caller should then load the index again. */
export async function loadCard(id: string): Promise<LessonCard> {
  // The ID of a card names the part in which its lesson was first published, which may not be its current part.
  const [owner = id] = Object.entries(await loadIndex()).find(([, cards]) => cards.includes(id)) ?? [];
  const [part = ''] = owner.split('/');
  const lessons = await load<LessonCards[]>(part);
  const found = lessons
    .flatMap(({ lesson, topic, cards }) => cards.map((card) => ({ ...card, lesson, topic })))
    .find((card) => card.id === id);
  if (found) return found;
  // The index predates a deployment.
  fetched.clear();
  throw new FetchError(`There is no card ${id}.`);
}
