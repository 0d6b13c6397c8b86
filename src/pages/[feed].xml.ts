import rss from '@astrojs/rss';
import type { APIRoute, GetStaticPaths } from 'astro';
import { loadCourse } from '../loaders/course.ts';
import { readSite } from '../loaders/course-files.ts';
import { siteUrl } from '../domain/site/url.ts';

/** A feed names whole addresses: without the site's own there is none. */
export const getStaticPaths = (() =>
  import.meta.env.SITE ? [{ params: { feed: 'feed' } }] : []) satisfies GetStaticPaths;

/** Lessons as they are written: one that is new turns up in people's readers, with the month in which it was last reviewed. */
export const GET: APIRoute = async ({ site }) => {
  const { lessons } = await loadCourse();
  const { name, tagline } = await readSite();
  return rss({
    title: name,
    description: tagline,
    site: new URL(siteUrl('/'), site),
    items: lessons.map(({ id, data }) => ({
      title: data.title,
      description: data.promise,
      link: siteUrl(`/lessons/${id}/`),
      ...(data.reviewed && { pubDate: new Date(`${data.reviewed}-01`) }),
    })),
  });
};
