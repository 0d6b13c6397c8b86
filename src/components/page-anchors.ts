import type { Lesson } from '../domain/course/lesson.ts';

type Holder = Partial<Pick<Lesson, 'formerAnchors'>>;

/** Tells the headings of the page that `locals` belongs to which anchors they had before. */
export function provideFormerAnchors(locals: object, { formerAnchors }: Lesson): void {
  (locals as Holder).formerAnchors = formerAnchors;
}

/** The anchors that the heading `id` had before it was reworded. */
export const formerAnchorsOf = (locals: object, id: string): string[] =>
  Object.entries((locals as Holder).formerAnchors ?? {}).flatMap(([former, now]) =>
    now === id ? [former] : [],
  );
