import { existsSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { defineCollection } from 'astro:content';
import { glob } from 'astro/loaders';
import { guideDir } from './loaders/course-files.ts';
import { lessonLoader } from './loaders/lessons/lesson-loader.ts';
import { lessonSchema } from './domain/course/lesson.ts';

const lessons = defineCollection({ loader: lessonLoader(), schema: lessonSchema });

/** Plain Markdown, so that it is also readable in the repository. */
const guide = defineCollection({
  loader: existsSync(guideDir) ? glob({ base: pathToFileURL(guideDir), pattern: '*.md' }) : () => [],
});

export const collections = { lessons, guide };
