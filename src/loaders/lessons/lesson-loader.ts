import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import type { ContentEntryType } from 'astro';
import { glob, type Loader, type LoaderContext } from 'astro/loaders';
import { readSourceFile } from '../files/read-source.ts';
import { contentDir } from '../course-files.ts';
import { parseLessonData } from './lesson-files.ts';
import { displayPath } from '../problems.ts';

type EntryTypes = ReadonlyMap<string, ContentEntryType>;

/** Wraps Astro's `glob` loader so that it yields the same text, front matter and IDs as `readLessons`. */
export function lessonLoader(): Loader {
  const files = glob({
    base: pathToFileURL(join(contentDir, 'lessons')),
    pattern: '**/*.mdx',
    generateId: ({ entry }) => entry.replace(/\.mdx$/, ''),
  });
  return {
    ...files,
    load: (context) => {
      // Astro passes `entryTypes` to loaders, although the public type omits it.
      const { entryTypes } = context as LoaderContext & { entryTypes: EntryTypes };
      return files.load(Object.assign({ ...context }, { entryTypes: withCourseParsing(entryTypes) }));
    },
  };
}

const withCourseParsing = (types: EntryTypes): EntryTypes =>
  new Map(
    [...types].map(([extension, type]) => [
      extension,
      {
        ...type,
        async getEntryInfo({ fileUrl }) {
          const path = fileURLToPath(fileUrl);
          const contents = (await readSourceFile(path)) ?? '';
          const data = parseLessonData(contents, displayPath(path));
          return { ...(await type.getEntryInfo({ fileUrl, contents })), data };
        },
      },
    ]),
  );
