import type { APIRoute } from 'astro';
import { loadKatas } from '../../../loaders/katas/katas.ts';

export async function getStaticPaths() {
  const katas = await loadKatas();
  return katas.map((loaded) => ({ params: { slug: loaded.kata.slug }, props: { loaded } }));
}

/** The files of a kata's solution, fetched only when the learner opens it. */
export const GET: APIRoute = ({ props }) => Response.json(props.loaded.solution);
