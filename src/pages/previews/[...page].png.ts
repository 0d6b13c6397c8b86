import type { APIRoute, GetStaticPaths } from 'astro';
import { loadCourse } from '../../loaders/course.ts';
import { readSite } from '../../loaders/course-files.ts';
import { previewImage } from '../../integrations/preview-image.ts';

/** Other sites can ask for a picture only if the build knows the address of its own. */
export const getStaticPaths = (async () => {
  if (!import.meta.env.SITE) return [];
  const { lessons, katas } = await loadCourse();
  const { name, tagline } = await readSite();
  return [
    {
      params: { page: 'site' },
      props: { title: tagline, above: name },
    },
    ...lessons.map(({ id, data, part }) => ({
      params: { page: `lessons/${id}` },
      props: { title: data.title, above: part.title },
    })),
    ...katas.map(({ slug, title }) => ({
      params: { page: `katas/${slug}` },
      props: { title, above: 'Kata' },
    })),
  ];
}) satisfies GetStaticPaths;

interface Props {
  title: string;
  above: string;
}

export const GET: APIRoute<Props> = ({ props }) =>
  new Response(previewImage(props.title, props.above), { headers: { 'Content-Type': 'image/png' } });
