import type { APIRoute } from 'astro';
import { kataProject } from '../../../loaders/katas/kata-project.ts';
import { loadKatas } from '../../../loaders/katas/katas.ts';

export async function getStaticPaths() {
  const katas = await loadKatas();
  return katas.map((loaded) => ({ params: { slug: loaded.kata.slug }, props: { loaded } }));
}

/** The files that turn the learner's code into a standalone project. */
export const GET: APIRoute = async ({ props, site }) =>
  Response.json(await kataProject(props.loaded, site?.href));
