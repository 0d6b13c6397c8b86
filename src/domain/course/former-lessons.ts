import { checkAll, CourseError } from '../course-error.ts';
import type { OrderedLesson, WrittenLesson } from './lesson-order.ts';

type Named = Pick<WrittenLesson, 'id' | 'data'>;

/** All IDs of each renamed lesson, the first one first. */
export type LessonIdHistories = readonly (readonly string[])[];

/** The name of the `<meta>` element that passes the histories to a page's scripts. */
export const lessonIdsMeta = 'former-lesson-ids';

/** The ID under which a lesson was first published. Its card IDs, feed GUID and preview image keep that ID. */
export const firstIdOf = ({ id, data }: Named): string => data.formerIds?.[0] ?? id;

/** The IDs whose addresses redirect to the lesson. */
export const redirectsTo = ({ id, data }: Named): string[] =>
  (data.formerIds ?? []).filter((former) => former !== id);

/** The current and former IDs of all `lessons`. */
export const allIdsOf = (lessons: readonly Named[]): Set<string> =>
  new Set(lessons.flatMap(({ id, data }) => [id, ...(data.formerIds ?? [])]));

/** Sorted, so that equal courses build equal pages. */
export const lessonIdHistories = (lessons: readonly Named[]): LessonIdHistories =>
  lessons.flatMap(({ id, data }) => (data.formerIds ? [[...new Set([...data.formerIds, id])]] : [])).sort();

/** Replaces the former lesson IDs in a kata or challenge, which may have been written before the rename. */
export function withCurrentLessons<Exercise extends { lessons: readonly string[] }>(
  exercise: Exercise,
  lessons: readonly Named[],
): Exercise {
  const currentId = (id: string): string =>
    lessons.find(({ data }) => data.formerIds?.includes(id))?.id ?? id;
  return { ...exercise, lessons: exercise.lessons.map(currentId) };
}

/** Throws a `CourseError` for each former ID that is also the current or former ID of a lesson. */
export function checkFormerIds(places: readonly OrderedLesson[]): void {
  const claims = places.flatMap((place) =>
    (place.written?.data.formerIds ?? []).map((former, index, all) => ({
      place,
      former,
      // A lesson that got its first ID back must still list it first, or its GUIDs would change.
      isRestored: former === place.id && index === 0 && all.length > 1,
    })),
  );
  checkAll(
    claims.map((claim) => () => {
      const { place, former, isRestored } = claim;
      const reject = (problem: string, hint: string): never => {
        throw new CourseError(`\`${place.file}\`: \`formerIds\` has \`${former}\`${problem}`, hint);
      };
      const owner = places.find(({ id }) => id === former);
      if (owner === place && !isRestored) reject(', which is its current ID', 'Remove it from `formerIds`.');
      if (owner && owner !== place)
        reject(
          `, which is the ID of a lesson in \`${owner.file}\``,
          'Give that lesson another ID: a former ID cannot be used again.',
        );
      const first = claims.find((other) => other.former === former) ?? claim;
      if (first === claim || owner) return;
      if (first.place === place) reject(' twice', 'Remove the later one.');
      reject(`, and so does \`${first.place.file}\``, 'Keep it only in the lesson that had this ID.');
    }),
  );
}
