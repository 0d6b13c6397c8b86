import type { APIRoute } from 'astro';
import { labScene } from '../../loaders/bundles/lazy-files.ts';

/** What runs a design beside the learner's own code. */
export const GET: APIRoute = async () =>
  new Response(await labScene(), { headers: { 'Content-Type': 'text/javascript' } });
