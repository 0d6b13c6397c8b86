import type { APIRoute } from 'astro';
import { bundleLab } from '../../loaders/bundles/lab-scene.ts';

/** What runs a design beside the learner's own code. */
export const GET: APIRoute = async () =>
  new Response(await bundleLab(), { headers: { 'Content-Type': 'text/javascript' } });
