import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { courseSchema, sectionSchema, type Part, type Section } from '../domain/course/lesson.ts';
import { siteSchema, type Site } from '../domain/site/site.ts';
import { cachedInBuild } from './build-cache.ts';
import { readJsonFile } from './files/data-file.ts';
import { courseError, shown } from './problems.ts';
import { courseRoot, root } from './root.ts';

/** The course's own texts. */
export const contentDir = join(courseRoot, 'content');

/** Pages for instructors, if the course has any. */
export const guideDir = join(contentDir, 'guide');

/** Where the rules of lessons and of the plan are, for people who have to mend one. */
export const rules = '`src/domain/course/lesson.ts` has every field with its rule.';

/** Reads the plan of the course, `course.json`; throws one `CourseError` with all that is wrong in it. */
export const readPlan = (dir = contentDir): Promise<Part[]> => readFile(dir, 'course.json', courseSchema);

/** Reads the sections of the documents that the course follows; none if it follows none. */
export const readOutline = async (dir = contentDir): Promise<Section[]> =>
  existsSync(join(dir, 'outline.json')) ? readFile(dir, 'outline.json', z.array(sectionSchema)) : [];

/** Reads what the site says of itself, `site.json`; a course without one goes by Lockstep's name. */
export const readSite = cachedInBuild((dir: string = contentDir): Promise<Site> =>
  readFile(
    existsSync(join(dir, 'site.json')) ? dir : join(root, 'content'),
    'site.json',
    siteSchema,
    'katas/site.schema.json',
  ),
);

async function readFile<T>(
  dir: string,
  file: string,
  schema: z.ZodType<T>,
  described = 'src/domain/course/lesson.ts',
): Promise<T> {
  const problems: string[] = [];
  const value = await readJsonFile(dir, file, schema, problems, described);
  if (value === undefined)
    throw courseError(`\`${shown(dir)}\``, problems, `\`${described}\` has every field with its rule.`);
  return value;
}
