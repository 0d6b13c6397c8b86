import { CourseError } from '../../domain/course-error.ts';

/** What lessons and briefs may use without an import. */
export const componentNames = [
  'Choice',
  'Diagram',
  'Figure',
  'Formula',
  'KataLink',
  'Lab',
  'Question',
  'Quiz',
  'Runnable',
  'SideNote',
  'Term',
] as const;
export type ComponentName = (typeof componentNames)[number];

/** Throws a `CourseError` unless a picture says all that it should: `said` holds its attributes. */
export function checkSaid(
  name: ComponentName,
  said: Readonly<Record<string, string | undefined>>,
  file: string,
): void {
  const silent = Object.keys(said).find((attribute) => !said[attribute]?.trim());
  if (silent === undefined) return;
  throw new CourseError(
    `\`${file}\`: a \`<${name}>\` has no \`${silent}\``,
    silent === 'alt'
      ? 'Say in `alt="…"` the same information in words.'
      : 'Say its one point in `caption="…"`.',
  );
}
