import type { APIRoute } from 'astro';
import { ankiDeck } from '../../loaders/cards/anki-deck.ts';
import { readCards } from '../../loaders/cards/cards.ts';
import { readSite } from '../../loaders/course-files.ts';

/** All cards as a file for Anki. */
export const GET: APIRoute = async ({ site }) =>
  new Response(ankiDeck(await readCards(), site, (await readSite()).name));
