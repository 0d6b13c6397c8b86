import { loadCourse } from '../../loaders/course.ts';
import { siteUrl } from '../../domain/site/url.ts';
import type { Kata } from '../../domain/kata/kata.ts';
import { neighbours } from '../../domain/course/lesson-order.ts';
import type { NextSteps } from '../../client/workspace/page-data.ts';

/** What follows a kata in the course: the lesson after those that lead to it, and the katas after it, round to the first. */
export async function nextSteps(kata: Kata): Promise<NextSteps> {
  const { places, katas } = await loadCourse();
  const last = ({ lessons }: Kata): number =>
    Math.max(...lessons.map((id) => places.findIndex((place) => place.id === id)));
  const inOrder = [...katas].sort((one, other) => last(one) - last(other));
  const at = inOrder.findIndex(({ slug }) => slug === kata.slug);
  const lesson = neighbours(places, places[last(kata)]?.id ?? '').after;
  return {
    lesson: lesson && { href: siteUrl(`/lessons/${lesson.id}/`), title: lesson.topic },
    katas: [...inOrder.slice(at + 1), ...inOrder.slice(0, at)].map(({ slug, title, stages }) => ({
      slug,
      href: siteUrl(`/katas/${slug}/`),
      title,
      stages: stages.map(({ id }) => id),
    })),
  };
}
