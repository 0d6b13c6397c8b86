import { CourseError } from './course-error.ts';
import type { Lesson, Part, PlannedLesson } from './lesson.ts';

/** A lesson that is written: `id` is `<part>/<lesson>`, `file` the path an author edits. */
export interface WrittenLesson {
  id: string;
  file: string;
  data: Lesson;
}

type LessonSummary = Pick<Lesson, 'topic' | 'title' | 'promise' | 'covers' | 'prerequisites' | 'katas'>;

/** A lesson in its place in the course: what is said of it by itself or, while it is to come, by the plan. */
export interface Place<W extends WrittenLesson = WrittenLesson> extends LessonSummary {
  id: string;
  part: Part;
  /** Where the statement stands, for error messages. */
  file: string;
  /** The lesson, unless it is to come. */
  written: W | undefined;
}

const planFile = 'content/course.json';

/**
 * Puts written lessons into their places of the plan, in reading order. Throws a `CourseError` if one has no
 * place, if two share one, or if something is said in both or in neither.
 */
export function placeLessons<W extends WrittenLesson>(
  parts: readonly Part[],
  lessons: readonly W[],
): Place<W>[] {
  checkPlan(parts, lessons);
  return parts.flatMap((part) =>
    part.lessons.map((entry) => {
      const id = `${part.id}/${entry.slug}`;
      const written = lessons.find((lesson) => lesson.id === id);
      if (!written) return { ...plannedSummary(id, entry), id, part, file: planFile, written };
      rejectDuplicateFields(id, entry, written.file);
      const { topic, title, promise, covers, prerequisites, katas } = written.data;
      return { topic, title, promise, covers, prerequisites, katas, id, part, file: written.file, written };
    }),
  );
}

/** What stands before and after a lesson: the nearest written ones, and the very next one if it is to come. */
export interface Neighbours<W extends WrittenLesson = WrittenLesson> {
  before: Place<W> | undefined;
  after: Place<W> | undefined;
  toCome: Place<W> | undefined;
}

/** The neighbours of the lesson `id` over the whole course. */
export function neighbours<W extends WrittenLesson>(places: readonly Place<W>[], id: string): Neighbours<W> {
  const index = places.findIndex((place) => place.id === id);
  const next = places[index + 1];
  return {
    before: places.slice(0, index).findLast(({ written }) => written),
    after: places.slice(index + 1).find(({ written }) => written),
    toCome: next?.written ? undefined : next,
  };
}

function checkPlan(parts: readonly Part[], lessons: readonly WrittenLesson[]): void {
  const ids = parts.flatMap((part) => [part.id, ...part.lessons.map(({ slug }) => `${part.id}/${slug}`)]);
  const duplicate = ids.find((id, index) => ids.indexOf(id) !== index);
  if (duplicate)
    throw new CourseError(`\`${planFile}\`: \`${duplicate}\` stands there twice`, 'Keep it in one place.');
  const unlisted = lessons.find(({ id }) => !ids.includes(id));
  if (!unlisted) return;
  if (unlisted.id.split('/').length !== 2)
    throw new CourseError(
      `\`${unlisted.file}\` is not in the folder of a part`,
      'Move it to `content/lessons/<part>/<lesson>.mdx`.',
    );
  if (!/^[a-z0-9-]+\/[a-z0-9-]+$/.test(unlisted.id)) {
    const name = unlisted.id.toLowerCase().replaceAll(/[^a-z0-9/]+/g, '-');
    throw new CourseError(
      `\`${unlisted.file}\`: \`${unlisted.id}\` cannot be an address`,
      `Rename the file or its folder: \`${name}\`.`,
    );
  }
  const [part = '', slug = ''] = unlisted.id.split('/');
  throw new CourseError(
    `\`${unlisted.file}\`: \`${unlisted.id}\` has no place in the course`,
    `Add \`{ "slug": "${slug}" }\` to the part \`${part}\` of \`${planFile}\`.`,
  );
}

function plannedSummary(
  id: string,
  { topic, title, promise, covers, prerequisites = [], katas = [] }: PlannedLesson,
): LessonSummary {
  if (topic !== undefined && title !== undefined && promise !== undefined && covers !== undefined) {
    return { topic, title, promise, covers, prerequisites, katas };
  }
  throw new CourseError(
    `\`${planFile}\`: \`${id}\` is neither written nor planned`,
    `Write \`content/lessons/${id}.mdx\`, or give it \`topic\`, \`title\`, \`promise\` and \`covers\`.`,
  );
}

function rejectDuplicateFields(id: string, entry: PlannedLesson, file: string): void {
  const fields = Object.keys(entry).filter((field) => field !== 'slug');
  if (fields.length === 0) return;
  throw new CourseError(
    `\`${planFile}\`: \`${id}\` states ${fields.map((field) => `\`${field}\``).join(', ')}, but the lesson is written`,
    `Leave only its \`slug\`; \`${file}\` speaks for itself.`,
  );
}
