import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { courseSchema, sectionSchema, type Part, type Section } from '../domain/course/lesson.ts';
import { tracksSchema, type TrackEntry } from '../domain/course/track-schema.ts';
import { siteSchema, type Site } from '../domain/site/site.ts';
import { cachedInBuild } from './build-cache.ts';
import { requireJsonFile } from './files/data-file.ts';
import { courseRoot, root } from './root.ts';

export const contentDir = join(courseRoot, 'content');

/** Pages for instructors, if the course has any. */
export const guideDir = join(contentDir, 'guide');

/** The hint for errors in a lesson's front matter. */
export const lessonSchemaHint = '`src/domain/course/lesson.ts` defines every field.';

/** Reads the course plan, `course.json`. Throws one `CourseError` that lists every problem. */
export const readPlan = (dir = contentDir): Promise<Part[]> =>
  readCourseJson(dir, 'course.json', courseSchema);

/** Reads `outline.json`, the sections of the syllabuses that the course covers. The file is optional. */
export const readOutline = async (dir = contentDir): Promise<Section[]> =>
  existsSync(join(dir, 'outline.json')) ? readCourseJson(dir, 'outline.json', z.array(sectionSchema)) : [];

/** Reads `tracks.json`, the recommended routes through the course. The file is optional. */
export const readTracks = async (dir = contentDir): Promise<TrackEntry[]> =>
  existsSync(join(dir, 'tracks.json'))
    ? readCourseJson(dir, 'tracks.json', tracksSchema, 'src/domain/course/track-schema.ts')
    : [];

/** Reads `site.json`, or Lockstep's own if the course has none. */
export const readSite = cachedInBuild((dir: string = contentDir): Promise<Site> =>
  readCourseJson(
    existsSync(join(dir, 'site.json')) ? dir : join(root, 'content'),
    'site.json',
    siteSchema,
    'katas/site.schema.json',
  ),
);

const readCourseJson = <T>(
  dir: string,
  file: string,
  schema: z.ZodType<T>,
  schemaFile = 'src/domain/course/lesson.ts',
): Promise<T> => requireJsonFile(dir, file, schema, `\`${schemaFile}\` defines every field.`, schemaFile);
