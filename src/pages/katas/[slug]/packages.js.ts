import type { APIRoute } from 'astro';
import { kataPaths } from '../../../components/kata/kata-paths.ts';
import { packageScript } from '../../../loaders/packages/package-bundle.ts';

export const getStaticPaths = () => kataPaths(({ kata }) => Boolean(kata.packages?.length));

/** The packages that a kata declares. Only the sandbox evaluates them. */
export const GET: APIRoute = async ({ props }) =>
  new Response(await packageScript(props.loaded), { headers: { 'Content-Type': 'text/javascript' } });
