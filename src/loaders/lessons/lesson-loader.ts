import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import type { ContentEntryType } from 'astro';
import { glob, type Loader, type LoaderContext } from 'astro/loaders';
import { readAuthorFile } from '../files/read-source.ts';
import { contentDir } from '../course-files.ts';
import { lessonData } from './lesson-files.ts';
import { shown } from '../problems.ts';

type EntryTypes = ReadonlyMap<string, ContentEntryType>;

/** Astro's loader of files, which reads lessons as our own tools do: the same text, the same front matter, the same id. */
export function lessonLoader(): Loader {
  const files = glob({
    base: pathToFileURL(join(contentDir, 'lessons')),
    pattern: '**/*.mdx',
    generateId: ({ entry }) => entry.replace(/\.mdx$/, ''),
  });
  return {
    ...files,
    load: (context) => {
      // Astro's own loaders are handed more than the type for those of others tells.
      const { entryTypes } = context as LoaderContext & { entryTypes: EntryTypes };
      return files.load(Object.assign({ ...context }, { entryTypes: readingAsWeDo(entryTypes) }));
    },
  };
}

const readingAsWeDo = (types: EntryTypes): EntryTypes =>
  new Map(
    [...types].map(([ending, type]) => [
      ending,
      {
        ...type,
        async getEntryInfo({ fileUrl }) {
          const path = fileURLToPath(fileUrl);
          const contents = (await readAuthorFile(path)) ?? '';
          const data = lessonData(contents, shown(path));
          return { ...(await type.getEntryInfo({ fileUrl, contents })), data };
        },
      },
    ]),
  );
